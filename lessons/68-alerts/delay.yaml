apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: delay}
spec:
  title: A false alarm or a late one
  cluster: {profile: 7, nodes: 2, addons: [monitoring]}
  diagram: {exclude: [monitoring]}
  manifests: [delay-app.yaml]
  let:
    states: promql('ALERTS{alertname="PodNotReady"}').map(alert, alert.labels.alertstate)
    isFiring: "'firing' in states"
  timeline:
  - name: brief
    title: Brief failure
    at: 10s
    fault: {kind: ReadinessFail, target: {selector: app=web}, duration: 65s}
  - name: outage
    title: Lasting failure
    at: 160s
    fault: {kind: ReadinessFail, target: {selector: app=web}}
  experiment:
    duration: 8m
    settings:
      minutes: {label: “for”, max: 4, unit: min}
    solution: {minutes: 2}
    readouts:
    - label: False alert
      while: "isFiring && !happened('outage')"
      says: {0: There is no false alert, other: "A false alert lasts {}"}
      goal: {atMost: 0}
    - label: Time until the real alert
      while: "!isFiring && happened('outage')"
      says: "the real one comes after {}"
      goal: {atMost: 180}
    rows:
    - {label: The Pod, value: "readyPods('app=web').size() > 0 ? 'Ready' : 'Failing'", colors: {Ready: green, Failing: grey}}
    - {label: The alert, value: "states.size() > 0 ? states[0] : ''", colors: {pending: amber, firing: red}}
  goals:
  - {name: quiet, title: Do not fire for the brief failure, mode: Never, expect: "isFiring && !happened('outage')"}
  - {name: prompt, title: Fire within three minutes of the lasting one, mode: Eventually, since: outage, within: 3m, expect: isFiring}
