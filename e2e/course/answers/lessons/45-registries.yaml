- goal: pinned
  wrong: |
    kubectl patch deployment status -p 'spec: {template: {spec: {containers: [{name: web, lifecycle: {postStart: {exec: {command: [sh, -c, "echo Version 2 > /usr/share/nginx/html/index.html"]}}}}]}}}'
  says: runs another command
- goal: pushed
  wrong: |
    printf 'FROM nginx:1.27-alpine\nRUN echo Version 9 > /usr/share/nginx/html/index.html\n' | docker build --push -t registry.internal/status:1.0 -; kubectl delete pods -l app=status
  says: should contain `Version 1`
- goal: overwritten
  wrong: |
    sed -i 's/Version 1/Version 2/' status/index.html; docker build --push -t registry.internal/status:1.0 status
  says: a page whose heading says Version 2
- goal: overwritten
  wrong: |
    sed -i 's/Version 1/Version 2/g' status/index.html; sed -i 's/nginx:1.27-alpine/busybox:1.37/' status/Dockerfile; docker build --push -t registry.internal/status:1.0 status
  says: a page whose heading says Version 2
- goal: pinned
  wrong: |
    echo '<title>Version 2</title><h1>Version 1</h1>' > status/index.html; docker build --push -t registry.internal/status:2 status; kubectl set image deployment/status web=registry.internal/status:2
  says: all three Pods serve Version 2 yet
- goal: private
  valid: |
    echo Version 3 > status/index.html; docker login registry.internal -u release -p example-password; docker build --push -t registry.internal/platform/status:3 status; kubectl create secret docker-registry p --docker-server=https://registry.internal --docker-username=release --docker-password=example-password; echo '{apiVersion: v1, kind: ServiceAccount, metadata: {name: status}, imagePullSecrets: [{name: p}]}' | kubectl apply -f -; kubectl patch deployment status -p 'spec: {template: {spec: {serviceAccountName: status, containers: [{name: web, image: "registry.internal/platform/status:3"}]}}}'
- goal: private
  wrong: |
    echo '<title>Version 3</title><h1>Version 2</h1>' > status/index.html; docker login registry.internal -u release -p example-password; docker build --push -t registry.internal/platform/status:3 status; kubectl create secret docker-registry p --docker-server=https://registry.internal --docker-username=release --docker-password=example-password; kubectl patch deployment status -p 'spec: {template: {spec: {imagePullSecrets: [{name: p}], containers: [{name: web, image: "registry.internal/platform/status:3"}]}}}'
  says: page whose heading says Version 3 yet
- goal: pinned
  wrong: |
    docker tag registry.internal/status:1.0 registry.internal/page; docker push registry.internal/page; kubectl set image deployment/status web=registry.internal/page
  says: All Pods serve Version 2 now, but the Deployment names a tag that gets reused
