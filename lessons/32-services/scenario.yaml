apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: services
spec:
  params:
    original: {pick: "[pods('app=api').map(p, p.name)]"}
