apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: toleration}
spec:
  title: When the Pod of a silent node is replaced
  cluster: {profile: 7}
  diagram: {show: [users, nodes]}
  manifests: [toleration-app.yaml]
  traffic: [{name: users, to: svc/web, rps: 1}]
  timeline:
  - {name: crash, title: node-2 crashes, at: 3s, fault: {kind: NodeCrash, target: {names: [node-2]}}}
  experiment:
    duration: 378s
    settings:
      seconds: {label: tolerationSeconds, value: 300, max: 300, step: 10}
    solution: {seconds: 40}
    window: {from: 3s}
    band: {label: Evict in this time, from: 83s, until: 123s}
    readouts:
    - label: Time from crash to eviction
      while: "happened('crash') && pods().exists(p, p.node == 'node-2' && !p.terminating)"
      says: "The Pod is evicted after {}"
      goal: {atLeast: 80, atMost: 120}
    - {label: Failed requests, value: traffic('users').failed}
    rows:
    - {label: The Pod on node-2, pods: web, onNode: node-2}
    - {label: node-2, node: node-2}
    - {label: Requests, requests: users}
  goals:
  - name: replaced
    title: Evict the Pod of node-2 within two minutes
    mode: Eventually
    since: crash
    within: 2m
    expect: pods().exists(p, p.node == 'node-2' && p.terminating)
  - name: kept
    title: Keep it for 80 seconds, as long as a reboot takes
    mode: Never
    since: crash
    expect: since('crash') < duration('80s') && pods().exists(p, p.node == 'node-2' && p.terminating)
