apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: parcels}
spec:
  cluster: {profile: 7}
  manifests: [case-parcels-app.yaml]
  timeline:
  - {name: scale, title: The command, at: 10s, do: {kubectl: scale deployment parcels --replicas=4}}
  experiment:
    duration: 40s
    rows:
    - {label: Pods, pods: parcels}
  goals:
  - name: answer
    expect: >-
      deployment('parcels').ready == 4 && objects('ReplicaSet').size() == 1
