apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: rehearsal}
spec:
  title: A drain under a disruption budget
  cluster: {profile: 7}
  manifests: [rehearsal-app.yaml]
  traffic: [{name: users, to: svc/web, rps: 7}]
  let:
    isEmpty: "!pods('app=web').exists(p, p.node == 'node-1')"
  timeline:
  - {name: drain, title: The drain of node-1 starts, at: 3s, do: {kubectl: drain node-1 --ignore-daemonsets --pod-selector=app=web}}
  experiment:
    duration: 55s
    settings:
      available: {label: minAvailable, max: 3}
    solution: {available: 2}
    readouts:
    - label: Drain
      while: "happened('drain') && !isEmpty"
      says: {unfinished: the drain is stuck, other: "the drain takes {}"}
    rows:
    - {label: Requests, requests: users}
    - {label: Pods on node-1, value: "pods('app=web').filter(p, p.node == 'node-1').size()"}
    - {label: Ready Pods, value: readyPods('app=web').size(), threshold: {label: minAvailable, value: available}}
  goals:
  - {name: lossless, title: Lose no request, expect: traffic('users').failed == 0}
  - {name: drained, title: Finish the drain, expect: isEmpty}
