apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: threshold}
spec:
  title: How long a server may take to start
  cluster: {profile: 7}
  timeline:
  - {name: start, title: Both servers start, at: 1s, do: {apply: threshold-app.yaml}}
  experiment:
    duration: 115s
    settings:
      threshold: {label: failureThreshold, value: 3, min: 1, max: 20}
    solution: {threshold: 8}
    readouts:
    - label: Slow Pod ready after
      while: "happened('start') && !pod('slow').ready"
      says: {unfinished: The slow Pod never starts, other: The slow Pod starts}
    - label: Stuck Pod restarted after
      while: "happened('start') && pod('stuck').restarts == 0"
      says: "the stuck one restarts after {}"
      goal: {atMost: 64}
    rows:
    - {label: slow, pods: slow}
    - {label: stuck, pods: stuck}
  goals:
  - {name: starts, title: Let the slow Pod start at its first attempt, expect: pod('slow').ready && pod('slow').restarts == 0}
  - {name: restarted, title: Restart the stuck Pod within about a minute, mode: Eventually, within: 65s, expect: pod('stuck').restarts > 0}
