apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: connections}
spec:
  title: Which Pods get a client's requests
  cluster: {profile: 7}
  manifests: [connections-app.yaml]
  params:
    first: {pick: "pods('app=api').map(p, p.name)"}
  let:
    byFirst: logs(first).split(' 200 ').size() - 1
    byNew: readyPods('app=api').filter(p, p.name != first).map(p, logs(p.name)).join('').split(' 200 ').size() - 1
  traffic: [{name: client, to: svc/api, rps: 4, keepAlive: "{{ kept }}"}]
  timeline:
  - {name: scale, title: Two Pods are added, at: 5s, do: {kubectl: scale deployment api --replicas=3}}
  experiment:
    duration: 40s
    settings:
      kept: {label: The client, choices: [true, false], labels: {true: One kept connection, false: New connections}}
    readouts:
    - label: Answered by the new Pods
      value: byNew
      says: {0: The new Pods answer no requests, other: "The new Pods answer {} requests"}
    rows:
    - {label: API Pods, pods: api}
    - label: Requests answered so far
      lines: [{label: New Pods, value: byNew}, {label: First Pod, value: byFirst}]
