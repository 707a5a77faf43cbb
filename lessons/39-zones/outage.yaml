apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: outage}
spec:
  title: Where replicas run after a zone outage
  cluster: {profile: 7}
  manifests: [outage-app.yaml]
  let:
    zones: readyPods('app=web').map(p, node(p.node).zone)
    counts: "['zone-a', 'zone-b', 'zone-c'].map(z, pods('app=web').filter(p, !p.terminating && p.node != '' && node(p.node).zone == z).size())"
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
    - label: Time for which the replacement is Pending
      while: pods('app=web').exists(p, p.phase == 'Pending')
      says: "The replacement waits {}"
    - {label: Zones in use at the end, value: zones.distinct().size(), says: "the Pods end in {} zones"}
    rows:
    - {label: Old and new Pod, pods: web, only: changed}
    - label: Live Pods per zone, max − min
      value: "counts.max() - counts.min()"
      threshold: {label: maxSkew, value: 1}
  goals:
  - {name: even, title: End with a ready Pod in every zone, expect: zones.distinct().size() == 3}
