apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: taxi}
spec:
  cluster: {profile: 7}
  manifests:
  - name: taxi.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: dispatch}
      spec:
        replicas: 1
        selector: {matchLabels: {app: dispatch}}
        template:
          metadata: {labels: {app: dispatch}}
          spec:
            containers:
            - name: dispatch
              image: orrery.dev/server:1
              readinessProbe: {httpGet: {port: 8080}, periodSeconds: 5}
              livenessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5}
  timeline:
  - {name: hang, title: The server hangs, at: 5s, fault: {kind: ServerHang, target: {selector: app=dispatch}}}
  experiment:
    duration: 70s
    rows:
    - {label: The Pod, pods: dispatch}
  goals:
  - name: key
    expect: >-
      pods('app=dispatch').exists(p, !p.ready && p.restarts == 0) && events('Unhealthy').all(e, e.message.startsWith('Readiness'))
