apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: shutdown}
spec:
  title: A server that stops before its requests do
  cluster: {profile: 4, delays: {routing: 3s}}
  manifests: [shutdown-app.yaml]
  traffic: [{name: users, to: svc/web, rps: 8}]
  timeline:
  - {name: release, title: The release starts, at: 2s, do: {kubectl: set env deployment/web VERSION=2}}
  experiment:
    duration: 35s
    settings:
      sleep: {label: preStop sleep, max: 8, unit: s}
    rows:
    - {label: Requests, requests: users}
    - {label: Pods, pods: web}
