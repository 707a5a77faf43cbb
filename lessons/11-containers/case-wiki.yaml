apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: wiki}
spec:
  cluster: {profile: 7}
  timeline:
  - {name: outage, at: 0s, fault: {kind: RegistryOutage}}
  - {name: start, at: 1s, do: {kubectl: "run wiki --image=httpd:2.4"}}
  experiment: {duration: 20s}
  goals:
  - name: answer
    expect: >-
      pod('wiki').reason.contains('Image')
