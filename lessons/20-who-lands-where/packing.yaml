apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: packing}
spec:
  title: How many Pods fit
  cluster: {profile: 7}
  timeline:
  - {name: start, title: Six Pods are created, at: 1s, do: {apply: packing-app.yaml}}
  experiment:
    duration: 15s
    settings:
      cpu: {label: CPU request, value: 3000, min: 200, max: 4000, step: 200, unit: m}
    solution: {cpu: 1800}
    readouts:
    - label: Running Pods
      value: deployment('report').ready
      says: "{} of 6 Pods run"
    - label: Reserved
      unit: CPUs
      value: double(deployment('report').ready * cpu) / 1000.0
      says: {0: they reserve nothing, other: "they reserve {}"}
      goal: {atLeast: 10}
    rows:
    - {label: CPU requests on each node, bins: cpu}
  goals:
  - {name: running, title: Run all six Pods, expect: deployment('report').ready == 6}
  - {name: full, title: Reserve at least 10 of the 12 CPUs, expect: deployment('report').ready * cpu >= 10000}
