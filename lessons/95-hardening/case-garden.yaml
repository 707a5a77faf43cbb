apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: garden}
spec:
  cluster: {profile: 7, nodes: 1}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: site}
      spec:
        replicas: 1
        selector: {matchLabels: {app: site}}
        template:
          metadata: {labels: {app: site}}
          spec:
            containers:
            - name: site
              image: nginx:1.27
  timeline:
  - name: change
    title: The change is applied
    at: 1s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: site}
          spec:
            replicas: 1
            selector: {matchLabels: {app: site}}
            template:
              metadata: {labels: {app: site}}
              spec:
                volumes: [{name: cache, emptyDir: {}}]
                containers:
                - name: site
                  image: nginx:1.27
                  securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false}
                  volumeMounts: [{name: cache, mountPath: /var/cache/nginx}]
  experiment:
    duration: 25s
  goals:
  - name: key
    expect: >-
      pods().exists(p, p.restarts > 0 && logs(p.name).contains('Read-only file system') &&
      logs(p.name).contains('nginx.pid'))
