apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: memory-limit}
spec:
  title: A worker that grows to 200Mi
  cluster: {profile: 7}
  timeline:
  - {name: start, title: The worker is created, at: 1s, do: {apply: worker.yaml}}
  experiment:
    duration: 80s
    settings:
      limit: {label: memory limit, choices: [128, 192, 256], unit: Mi}
    readouts:
    - label: Restarts
      value: pods('app=worker')[0].restarts
      says: {0: The worker keeps running, 1: The worker restarts once, other: "The worker restarts {} times"}
    rows:
    - {label: The worker, pods: worker}
