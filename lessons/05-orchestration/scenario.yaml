apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: orchestration
spec:
  timeline:
  - {name: crash, reveal: Never, when: "since('night') > duration('4s')", do: {run: "docker kill $(docker ps -q)"}}
  - name: lost
    when: "since('second-night') > duration('4s')"
    fault: {kind: SpotReclaim, target: {names: [node-2]}}
