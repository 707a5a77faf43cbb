apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: overlap}
spec:
  title: A Job of 70 seconds that is due every minute
  cluster: {profile: 7}
  manifests: [overlap-app.yaml]
  let:
    running: pods().filter(p, p.phase == 'Running' && !p.terminating).size()
    finished: events('Completed').size()
    started: events('SuccessfulCreate').filter(e, e.regarding == 'CronJob/report').size()
    due: "['first', 'second', 'third'].filter(step, happened(step) && since(step) > duration('500ms')).size()"
  # The run starts 4 s after a full minute of the cluster's clock.
  timeline:
  - {name: first, title: 1st is due, at: 56s, do: {say: The first report is due.}}
  - {name: second, title: 2nd is due, at: 116s, do: {say: The second report is due.}}
  - {name: third, title: 3rd is due, at: 176s, do: {say: The third report is due.}}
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
    - label: The latest report
      value: "due == 0 ? 'Not due yet' : due > started ? 'Due, but waiting' : running > 1 ? 'Overlapping' : 'On its own'"
      colors: {Not due yet: grey, "Due, but waiting": blue, Overlapping: red, On its own: green}
  goals:
  - {name: alone, title: Never run two reports at once, mode: Never, expect: running > 1}
  - {name: delivered, title: Finish two reports, expect: finished >= 2}
