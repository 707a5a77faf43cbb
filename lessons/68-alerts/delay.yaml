apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: delay}
spec:
  title: A false alarm or a late one
  cluster: {profile: 4, nodes: 2, addons: [monitoring]}
  diagram: {exclude: [monitoring]}
  manifests: [delay-app.yaml]
  let:
    states: promql('ALERTS{alertname="PodNotReady"}').map(alert, alert.labels.alertstate)
    isFiring: "'firing' in states"
  timeline:
  - name: brief
    title: A brief failure
    at: 10s
    fault: {kind: ReadinessFail, target: {selector: app=web}, duration: 65s}
  - name: outage
    title: A lasting failure
    at: 160s
    fault: {kind: ReadinessFail, target: {selector: app=web}}
  experiment:
    duration: 6m
    settings:
      minutes: {label: for, max: 4, unit: min}
    solution: {minutes: 2}
    readouts:
    - {label: False alarm, while: "isFiring && !happened('outage')"}
    - {label: Lasting failure unreported, while: "!isFiring && happened('outage')"}
    plots:
    - {label: The alert PodNotReady, value: "states.size() > 0 ? states[0] : 'inactive'"}
  goals:
  - {name: quiet, title: Do not fire for the brief failure, mode: Never, expect: "isFiring && !happened('outage')"}
  - {name: prompt, title: Fire within three minutes of the lasting one, mode: Eventually, since: outage, within: 3m, expect: isFiring}
