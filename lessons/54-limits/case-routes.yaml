apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: routes}
spec:
  cluster: {profile: 7}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: routes}
      spec:
        replicas: 1
        selector: {matchLabels: {app: routes}}
        template:
          metadata: {labels: {app: routes}}
          spec:
            containers:
            - name: app
              image: orrery.dev/server:1
              env: [{name: CPU_MS, value: "100"}]
              resources: {requests: {cpu: 50m, memory: 64Mi}, limits: {cpu: 250m, memory: 64Mi}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: routes}
      spec: {selector: {app: routes}, ports: [{port: 80, targetPort: 8080}]}
  traffic: [{name: users, to: svc/routes, rps: 1}]
  experiment:
    duration: 35s
  goals:
  - name: key
    expect: >-
      traffic('users').p50 > duration('200ms') && pods().all(p, p.restarts == 0)
