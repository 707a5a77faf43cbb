apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: outage}
spec:
  title: Where replicas run after a zone outage
  cluster: {profile: 4}
  manifests: [outage-app.yaml]
  let:
    zones: readyPods('app=web').map(p, node(p.node).zone)
  timeline:
  - name: power
    title: zone-c loses power
    at: 5s
    fault: {kind: ZoneOutage, target: {zones: [zone-c]}, duration: 100s}
  experiment:
    duration: 170s
    settings:
      rule: {label: whenUnsatisfiable, choices: [ScheduleAnyway, DoNotSchedule]}
    solution: {rule: DoNotSchedule}
    readouts:
    - {label: Only two ready, while: zones.size() < 3}
    plots:
    - label: Ready Pods in zones a, b and c
      value: "['zone-a', 'zone-b', 'zone-c'].map(zone, string(zones.filter(z, z == zone).size())).join(' + ')"
  goals:
  - {name: even, title: End with a ready Pod in every zone, expect: zones.distinct().size() == 3}
