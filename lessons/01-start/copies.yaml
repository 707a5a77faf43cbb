apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: copies}
spec:
  title: How many copies keep the shop open
  cluster: {profile: 7, nodes: 4}
  diagram: {show: [users, nodes]}
  manifests: [copies-app.yaml]
  # An address instead of a name, because the node that fails may also hold a DNS server.
  traffic: [{name: visits, to: "10.96.0.90:80", rps: 4}]
  let:
    working: readyPods('app=shop').filter(p, p.node != 'node-2' || !happened('crash')).size()
  timeline:
  - {name: crash, title: A node crashes, at: 10s, fault: {kind: NodeCrash, target: {names: [node-2]}}}
  experiment:
    duration: 90s
    settings:
      copies: {label: Copies, value: 1, min: 1, max: 4}
    readouts:
    - label: Time closed
      while: working == 0
      says: {0: The shop stays open, other: "The shop is closed for {}"}
    - {label: Failed visits, value: traffic('visits').failed, says: "{} visits fail"}
    rows:
    - {label: Visits, requests: visits}
    - {label: The shop, value: "working > 0 ? 'Open' : 'Closed'", colors: {Open: green, Closed: red}}
