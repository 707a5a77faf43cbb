apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: quota}
spec:
  title: What a CPU limit does to a call
  cluster: {profile: 7}
  manifests: [quota-app.yaml]
  timeline:
  - {name: call, at: 0s, do: {traffic: {name: users, to: svc/api, rps: 1, arrivals: even}}}
  experiment:
    duration: 1s
    settings:
      limit: {label: CPU limit, value: 100, min: 100, max: 1000, step: 100, unit: m}
    solution: {limit: 500}
    # The axis starts when the call is sent, so that the scene and the result count from the same moment.
    window: {from: 183ms, until: 583ms}
    readouts:
    - {label: Quota in each period of 100 ms, unit: ms, value: limit / 10, says: "The quota is {}", goal: {atMost: 50}}
    - label: Time for the call, with the network
      unit: ms
      value: traffic('users').p50.getMilliseconds()
      says: "the call takes {}"
      goal: {atMost: 80}
    rows:
    - {label: 40 ms of work, throttling: api}
  goals:
  - {name: fast, title: Answer the call within 80 ms, expect: traffic('users').p50 <= duration('80ms')}
  - {name: small, title: Allow at most half a CPU, expect: limit <= 500}
