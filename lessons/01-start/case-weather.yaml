apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: weather}
spec:
  cluster: {profile: 7}
  manifests: [case-weather-app.yaml]
  traffic: [{name: visits, to: "10.96.0.90:80", rps: 1}]
  timeline:
  - {name: loss, title: Visits start to fail, at: 10s, fault: {kind: PodKill, target: {selector: app=weather}}}
  experiment:
    duration: 30s
    rows:
    - {label: Visits, requests: visits}
    - {label: Pods, pods: weather}
    - {label: Nodes, value: "string(nodes().filter(n, n.ready == 'True').size()) + ' of 3 work'", colors: {3 of 3 work: green}}
  goals:
  - name: answer
    expect: >-
      deployment('weather').ready == 1 && traffic('visits').failed > 3 && traffic('visits').failed < 15
