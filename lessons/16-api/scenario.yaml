apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: api
spec:
  timeline:
  - name: taint
    when: happened('takeover')
    do: {kubectl: "taint node node-2 only=database:NoSchedule"}
