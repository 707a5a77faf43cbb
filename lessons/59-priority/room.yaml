apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: room}
spec:
  title: Four Pods on a node with room for two
  cluster: {profile: 4, nodes: 1, controlPlane: processes}
  manifests: [room-app.yaml]
  timeline:
  - {name: arrive, title: Two web Pods are created, at: 4s, do: {apply: room-web.yaml}}
  experiment:
    duration: 15s
    settings:
      priority: {label: Priority of web, max: 3000, step: 500}
    solution: {priority: 1000}
    readouts:
    - {label: Ready web Pods, value: readyPods('app=web').size()}
  goals:
  - {name: serving, title: Run a web Pod, expect: readyPods('app=web').size() > 0}
  - {name: stored, title: Keep its database running, expect: "pods().exists(p, p.name == 'database' && p.ready)"}
