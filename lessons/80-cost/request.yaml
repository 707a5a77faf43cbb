apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: request}
spec:
  title: What a CPU request costs
  cluster: {profile: 7, zones: 1, nodes: 1, nodeSize: {cpu: "2", memory: 4Gi}, autoscaledNodes: 5}
  manifests: [request-app.yaml]
  timeline:
  - {name: rush, title: The rush begins, at: 1s, do: {traffic: {name: users, to: svc/tickets, rps: 27, arrivals: even}}}
  experiment:
    duration: 15s
    settings:
      cpu: {label: CPU request, value: 1100, min: 100, max: 1100, step: 200, unit: m}
    solution: {cpu: 500}
    readouts:
    - label: Monthly bill in dollars
      value: nodes().size() * 100
      says: "The nodes cost ${} a month"
      goal: {atMost: 200}
    - label: Visitors lost
      value: traffic('users').failed
      says: {0: no visitor is lost, 1: 1 visitor is lost, other: "{} visitors are lost"}
    rows:
    - {label: Visitors, requests: users}
    - {label: CPU requests on each node, bins: cpu}
  goals:
  - {name: cheap, title: Pay at most $200, expect: nodes().size() <= 2}
  - {name: served, title: Lose no visitor, expect: traffic('users').failed == 0}
