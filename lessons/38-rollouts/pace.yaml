apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: pace}
spec:
  title: How fast a rollout may go
  cluster: {profile: 7}
  manifests: [pace-app.yaml]
  timeline:
  - {name: release, title: The release starts, at: 2s, do: {kubectl: set env deployment/web VERSION=2}}
  experiment:
    duration: 35s
    settings:
      unavailable: {label: maxUnavailable, value: 3, max: 3}
    solution: {unavailable: 1}
    readouts:
    - {label: Rollout, while: "!deployment('web').rolledOut", says: "The rollout takes {}", goal: {atMost: 22}}
    - {label: Fewest ready Pods, min: endpoints('web').ready, says: {0: no Pod stays ready, 1: 1 Pod stays ready, other: "{} Pods stay ready"}}
    rows:
    - {label: Pods (maxSurge 1), pods: web}
    - {label: Ready Pods, value: endpoints('web').ready, threshold: {label: Needed, value: 2}}
  goals:
  - {name: capacity, title: Keep at least two Pods ready, mode: Always, expect: endpoints('web').ready >= 2}
  - name: quick
    title: Finish within 22 seconds
    mode: Eventually
    since: release
    within: 22s
    expect: since('release') > duration('1s') && deployment('web').rolledOut
