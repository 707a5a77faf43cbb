apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: threshold}
spec:
  title: How long a server may take to start
  cluster: {profile: 4}
  timeline:
  - {name: start, title: Both servers start, at: 1s, do: {apply: threshold-app.yaml}}
  experiment:
    duration: 65s
    settings:
      threshold: {label: failureThreshold, value: 3, min: 1, max: 20}
    solution: {threshold: 8}
    readouts:
    - {label: Restarts of slow, value: pod('slow').restarts}
    - {label: Restarts of stuck, value: pod('stuck').restarts}
  goals:
  - {name: starts, title: Let slow start at its first attempt, expect: pod('slow').ready && pod('slow').restarts == 0}
  - {name: restarted, title: Restart stuck within about a minute, expect: pod('stuck').restarts > 0}
