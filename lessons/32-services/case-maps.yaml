apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: maps}
spec:
  cluster: {profile: 7}
  let:
    answered: pods('app=tiles').map(p, logs(p.name).split(' 200 ').size() - 1)
  traffic: [{name: planner, to: svc/tiles, rps: 2, keepAlive: true}]
  manifests:
  - name: maps.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: tiles}
      spec:
        replicas: 2
        selector: {matchLabels: {app: tiles}}
        template:
          metadata: {labels: {app: tiles}}
          spec:
            containers:
            - name: tiles
              image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: tiles}
      spec:
        selector: {app: tiles}
        ports: [{port: 80, targetPort: 8080}]
  experiment:
    duration: 20s
    rows:
    - {label: Requests, requests: planner}
    - {label: Endpoints, value: "string(endpoints('tiles').ready) + ' endpoints'"}
    - label: Requests answered so far
      lines: [{label: Busy Pod, value: answered.max()}, {label: Idle Pod, value: answered.min()}]
  goals:
  - name: key
    expect: >-
      endpoints('tiles').ready == 2 && traffic('planner').failed == 0 && answered.min() == 0 && answered.max() > 30
