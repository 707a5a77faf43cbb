apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: window}
spec:
  title: How long an autoscaler waits to scale down
  cluster: {profile: 4}
  manifests: [window-app.yaml]
  timeline:
  - {name: rush, title: Users arrive, at: 1s, do: {traffic: {name: users, to: svc/web, rps: 3}}}
  - {name: pause, title: They pause, at: 75s, do: {traffic: {name: users, rps: 0}}}
  - {name: back, title: They return, at: 120s, do: {traffic: {name: users, to: svc/web, rps: 3}}}
  - {name: end, title: They leave, at: 180s, do: {traffic: {name: users, rps: 0}}}
  experiment:
    duration: 330s
    settings:
      window: {label: stabilizationWindowSeconds, value: 300, max: 300, step: 30}
    solution: {window: 60}
    readouts:
    - {label: Idle Pods kept for, while: "happened('end') && deployment('web').replicas > 1"}
  goals:
  - name: kept
    title: Keep all three Pods through the pause
    mode: Never
    since: pause
    expect: "!happened('end') && deployment('web').replicas < 3"
  - {name: shrunk, title: End with one Pod, expect: deployment('web').replicas == 1}
