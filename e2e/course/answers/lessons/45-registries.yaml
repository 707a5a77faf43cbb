- goal: pinned
  wrong: |
    kubectl patch deployment shop -p 'spec: {template: {spec: {containers: [{name: web, lifecycle: {postStart: {exec: {command: [sh, -c, "echo Version 2 > /app/index.html"]}}}}]}}}'
  says: runs another command
- goal: pushed
  wrong: |
    printf 'FROM registry.internal/shop:1.0\nRUN echo Version 9 > /app/index.html\n' | docker build --push -t registry.internal/shop:1.0 -; kubectl delete pods -l app=shop
  says: should contain `Version 1`
- goal: overwritten
  wrong: |
    sed -i 's/<title>Version 1/<title>Version 2/' shop/index.html; docker build --push -t registry.internal/shop:1.0 shop
  says: a page whose heading says Version 2
- goal: overwritten
  wrong: |
    sed -i 's/Version 1/Version 2/g' shop/index.html; sed -i 's/node:22-alpine/busybox:1.37/' shop/Dockerfile; docker build --push -t registry.internal/shop:1.0 shop
  says: a page whose heading says Version 2
- goal: pinned
  wrong: |
    echo '<title>Version 2</title><h1>Version 1</h1>' > shop/index.html; docker build --push -t registry.internal/shop:2 shop; kubectl set image deployment/shop web=registry.internal/shop:2
  says: all three Pods serve Version 2 yet
- goal: private
  valid: |
    echo Version 3 > shop/index.html; docker login registry.internal -u release -p example-password; docker build --push -t registry.internal/platform/shop:3 shop; kubectl create secret docker-registry p --docker-server=https://registry.internal --docker-username=release --docker-password=example-password; echo '{apiVersion: v1, kind: ServiceAccount, metadata: {name: shop}, imagePullSecrets: [{name: p}]}' | kubectl apply -f -; kubectl patch deployment shop -p 'spec: {template: {spec: {serviceAccountName: shop, containers: [{name: web, image: "registry.internal/platform/shop:3"}]}}}'
- goal: private
  wrong: |
    echo '<title>Version 3</title><h1>Version 2</h1>' > shop/index.html; docker login registry.internal -u release -p example-password; docker build --push -t registry.internal/platform/shop:3 shop; kubectl create secret docker-registry p --docker-server=https://registry.internal --docker-username=release --docker-password=example-password; kubectl patch deployment shop -p 'spec: {template: {spec: {imagePullSecrets: [{name: p}], containers: [{name: web, image: "registry.internal/platform/shop:3"}]}}}'
  says: page whose heading says Version 3 yet
- goal: pinned
  wrong: |
    docker tag registry.internal/shop:1.0 registry.internal/page; docker push registry.internal/page; kubectl set image deployment/shop web=registry.internal/page
  says: All Pods serve Version 2 now, but the Deployment names a tag that gets reused
