apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: room}
spec:
  title: Four Pods on a node with room for two
  cluster: {profile: 7, nodes: 1, controlPlane: processes}
  manifests: [room-app.yaml]
  timeline:
  - {name: arrive, title: Two web Pods are created, at: 4s, do: {apply: room-web.yaml}}
  experiment:
    duration: 15s
    settings:
      priority: {label: web's priority, max: 3000, step: 500}
    solution: {priority: 1000}
    readouts:
    - label: Running web Pods
      value: readyPods('app=web').size()
      says: {0: No web Pod runs, 1: 1 web Pod runs, other: "{} web Pods run"}
      goal: {atLeast: 1}
    - label: Preempted Pods
      value: "['report', 'database'].filter(name, !exists('Pod', name)).size()"
      says: {0: nothing is preempted, 1: report is preempted, 2: both others are preempted}
      goal: {atMost: 1}
    rows:
    - {label: The web Pods, pods: web}
    - {label: The node, bins: cpu}
  goals:
  - {name: serving, title: Run a web Pod, expect: readyPods('app=web').size() > 0}
  - {name: stored, title: Keep its database running, expect: "pods().exists(p, p.name == 'database' && p.ready)"}
