apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: overlap}
spec:
  title: A Job of 70 seconds that is due every minute
  cluster: {profile: 6}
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
    - {label: Reports finished, value: finished, says: {0: No report finishes, 1: 1 report finishes, other: "{} reports finish"}}
    - {label: Overlap, while: running > 1, says: {0: none overlap, other: "two run at once for {}"}, goal: {atMost: 0}}
    rows:
    - {label: "Reports of 70 s, due every minute", pods: report}
    - {label: Two at once, while: running > 1}
  goals:
  - {name: alone, title: Never run two reports at once, mode: Never, expect: running > 1}
  - {name: delivered, title: Finish two reports, expect: finished >= 2}
