apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: rollout}
spec:
  title: A rollout inside a full quota
  cluster: {profile: 4}
  manifests: [rollout-app.yaml]
  let:
    ready: readyPods('app=web').size()
  timeline:
  - {name: resize, title: The request becomes 200m, at: 3s, do: {kubectl: set resources deployment web --requests=cpu=200m}}
  experiment:
    duration: 30s
    settings:
      unavailable: {label: maxUnavailable, min: 1, max: 4}
    solution: {unavailable: 2}
    readouts:
    - {label: Rollout, while: "happened('resize') && !deployment('web').rolledOut"}
    - {label: Fewest ready Pods, min: ready}
  goals:
  - {name: finished, title: Finish the rollout, expect: deployment('web').rolledOut}
  - {name: serving, title: Keep two Pods ready throughout, mode: Always, expect: ready >= 2}
