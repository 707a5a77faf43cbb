apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: desired-state
spec:
  timeline:
  - name: typo
    when: "since('release') > duration('3s')"
    do: {kubectl: "set image deployment/web web=orrery.dev/shop/stie:1.0"}
