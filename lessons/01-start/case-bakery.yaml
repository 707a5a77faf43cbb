apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: bakery}
spec:
  cluster: {profile: 7}
  manifests: [case-bakery-app.yaml]
  traffic: [{name: visits, to: "10.96.0.90:80", rps: 1}]
  timeline:
  - {name: release, title: The change begins, at: 8s, do: {kubectl: "set image deployment/bakery bakery=nginx:1.28"}}
  experiment:
    duration: 45s
    rows:
    - {label: Visits, requests: visits}
    - {label: Pods, pods: bakery}
    - {label: Nodes, value: "string(nodes().filter(n, n.ready == 'True').size()) + ' of 3 work'", colors: {3 of 3 work: green}}
  goals:
  - name: answer
    expect: >-
      deployment('bakery').rolledOut && sameImage(deployment('bakery').containers[0].image, 'nginx:1.28') &&
      traffic('visits').failed == 0
