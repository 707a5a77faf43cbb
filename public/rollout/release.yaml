apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: release}
spec:
  title: A release that loses nothing
  cluster: {profile: 4}
  manifests: [release-app.yaml]
  traffic: [{name: users, to: svc/web, rps: 8}]
  timeline:
  - {name: release, title: The release starts, at: 2s, do: {kubectl: set env deployment/web VERSION=2}}
  experiment:
    duration: 35s
    settings:
      surge: {label: maxSurge, min: 1, max: 3}
      unavailable: {label: maxUnavailable, max: 3}
      sleep: {label: preStop sleep, max: 8, unit: s}
    solution: {surge: 3, unavailable: 0, sleep: 3}
    readouts:
    - {label: Rollout, while: "!deployment('web').rolledOut", says: "the rollout takes {}", goal: {atMost: 15}}
    rows:
    - {label: Requests, requests: users}
    - {label: Pods, pods: web}
  goals:
  - {name: lossless, title: Lose no request, expect: traffic('users').failed == 0}
  - name: quick
    title: Finish the rollout within 15 seconds
    mode: Eventually
    since: release
    within: 15s
    expect: since('release') > duration('1s') && deployment('web').rolledOut
