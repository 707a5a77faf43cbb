apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: overlap}
spec:
  title: A Job of 70 seconds that is due every minute
  cluster: {profile: 4}
  manifests: [overlap-app.yaml]
  let:
    running: pods().filter(p, p.phase == 'Running' && !p.terminating).size()
    finished: events('Completed').size()
  experiment:
    duration: 230s
    settings:
      policy: {label: concurrencyPolicy, choices: [Allow, Replace, Forbid]}
    solution: {policy: Forbid}
    readouts:
    - {label: Overlap, while: running > 1}
    - {label: Reports finished, value: finished}
  goals:
  - {name: alone, title: Never run two reports at once, mode: Never, expect: running > 1}
  - {name: delivered, title: Finish two reports, expect: finished >= 2}
