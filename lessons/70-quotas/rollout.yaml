apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: rollout}
spec:
  title: A rollout inside a full quota
  cluster: {profile: 7}
  manifests: [rollout-app.yaml]
  let:
    ready: readyPods('app=web').size()
    quota: objects('ResourceQuota')[0].status
    free: int(amount(quota.hard['requests.cpu']) * 1000.0) - int(amount(quota.used['requests.cpu']) * 1000.0)
  timeline:
  - {name: resize, title: New Pods need 200m instead of 300m, at: 3s, do: {kubectl: set resources deployment web --requests=cpu=200m}}
  experiment:
    duration: 30s
    settings:
      unavailable: {label: maxUnavailable, min: 1, max: 4}
    solution: {unavailable: 2}
    window: {until: 14s}
    readouts:
    - label: Rollout
      while: "happened('resize') && !deployment('web').rolledOut"
      says: {unfinished: The rollout is stuck, other: "The rollout takes {}"}
    - {label: Fewest ready Pods, min: ready, says: {0: no Pod stays ready, 1: 1 Pod stays ready, other: "{} Pods stay ready"}}
    rows:
    - {label: Pods (4 wanted), pods: web}
    - label: Room in the quota for a new Pod
      value: "free >= 200 ? 'Yes' : 'No: ' + string(free) + 'm free'"
      colors: {"Yes": green, "No: 100m free": red, "No: 0m free": red}
  goals:
  - {name: finished, title: Finish the rollout, expect: deployment('web').rolledOut}
  - {name: serving, title: Keep two Pods ready throughout, mode: Always, expect: ready >= 2}
