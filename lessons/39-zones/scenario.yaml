apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: zones
spec:
  params:
    zoneLabel: {value: topology.kubernetes.io/zone}
