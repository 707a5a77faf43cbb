apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: quota}
spec:
  title: What a CPU limit does to a call
  cluster: {profile: 4}
  manifests: [quota-app.yaml]
  traffic: [{name: users, to: svc/api, rps: 1, arrivals: random}]
  experiment:
    duration: 30s
    settings:
      limit: {label: CPU limit, value: 100, min: 100, max: 1000, step: 100, unit: m}
    solution: {limit: 500}
    plots:
    - {label: Time per call, value: "traffic('users', duration('3s')).p50.getMilliseconds()", unit: ms}
    readouts:
    - {label: Typical call, value: traffic('users').p50.getMilliseconds(), unit: ms}
  goals:
  - {name: fast, title: Answer a typical call within 80 ms, expect: traffic('users').p50 <= duration('80ms')}
  - {name: small, title: Allow at most half a CPU, expect: limit <= 500}
