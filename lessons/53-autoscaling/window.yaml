apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: window}
spec:
  title: How long an autoscaler waits to scale down
  cluster: {profile: 7}
  manifests: [window-app.yaml]
  timeline:
  - {name: rush, at: 1s, do: {traffic: {name: users, to: svc/web, rps: 3}}}
  - {name: pause, title: A pause of 45 s, at: 75s, do: {traffic: {name: users, rps: 0}}}
  - {name: back, at: 120s, do: {traffic: {name: users, to: svc/web, rps: 3}}}
  - {name: end, at: 180s, do: {traffic: {name: users, rps: 0}}}
  experiment:
    duration: 540s
    settings:
      window: {label: stabilizationWindowSeconds, value: 300, max: 300, step: 30}
    solution: {window: 60}
    readouts:
    - label: Short of Pods after the pause
      while: "happened('back') && !happened('end') && deployment('web').ready < 3"
      says: {0: No Pod is missing, other: "Pods are missing for {}"}
      goal: {atMost: 0}
    - label: Idle Pods kept for
      while: "happened('end') && deployment('web').replicas > 1"
      says: "idle ones stay for {}"
      goal: {atMost: 150}
    rows:
    - {label: Ready Pods, value: deployment('web').ready}
    - label: Users
      value: "happened('end') ? 'Gone' : happened('pause') && !happened('back') ? '' : 'Busy'"
      colors: {Busy: blue, Gone: grey}
    - label: CPU use per Pod
      unit: "%"
      value: get('hpa', 'web').status.currentMetrics[0].resource.current.averageUtilization
      threshold: {label: Target, value: 50}
  goals:
  - name: kept
    title: Keep all three Pods through the pause
    mode: Never
    since: pause
    expect: "!happened('end') && deployment('web').replicas < 3"
  - name: shrunk
    title: Be back at one Pod 150 s after the users leave
    mode: Eventually
    since: end
    within: 150s
    expect: deployment('web').replicas == 1
