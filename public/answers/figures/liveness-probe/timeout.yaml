apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: liveness-timeout}
spec:
  title: A liveness probe during a rush
  cluster: {profile: 7}
  manifests: [web.yaml]
  traffic: [{name: users, to: svc/web, rps: 5, timeout: 30s}]
  timeline:
  - {name: rush, title: A rush begins, at: 5s, do: {traffic: {name: users, rps: 12}}}
  - {name: calm, title: It ends, at: 40s, do: {traffic: {name: users, rps: 5}}}
  experiment:
    duration: 80s
    settings:
      timeout: {label: timeoutSeconds, min: 1, max: 10}
    rows:
    - {label: Requests, requests: users}
    - {label: Pods, pods: web}
