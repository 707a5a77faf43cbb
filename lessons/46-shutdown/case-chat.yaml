apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: chat}
spec:
  cluster: {profile: 7}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: chat}
      spec:
        replicas: 2
        selector: {matchLabels: {app: chat}}
        template:
          metadata: {labels: {app: chat}}
          spec:
            containers:
            - name: app
              image: orrery.dev/server:1
              env: [{name: SHUTDOWN, value: "never"}]
              lifecycle: {preStop: {sleep: {seconds: 3}}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: chat}
      spec: {selector: {app: chat}, ports: [{port: 80, targetPort: 8080}]}
  traffic: [{name: users, to: svc/chat, rps: 1}]
  timeline:
  - {name: delete, title: A Pod is deleted, at: 3s, do: {kubectl: "delete pod {{ pods()[0].name }} --wait=false"}}
  experiment:
    duration: 40s
    rows:
    - {label: Requests, requests: users}
    - {label: Pods, pods: chat}
  goals:
  - name: key
    expect: >-
      traffic('users').failed == 0 && !pods().exists(p, p.terminating)
  - {name: lingers, mode: Eventually, expect: "since('delete') > duration('29s') && pods().exists(p, p.terminating)"}
