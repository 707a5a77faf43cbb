apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: observatory}
spec:
  cluster: {profile: 7, nodes: 1}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    fault: {kind: KubeletDown, target: {names: [node-1]}}
  - name: create
    at: 1s
    reveal: Never
    do:
      run: |-
        kubectl run exposure --image=orrery.dev/server:1
  experiment:
    duration: 21s
  goals:
  - name: key
    expect: >-
      pod('exposure').node == 'node-1' && pod('exposure').phase == 'Pending' &&
      !has(pod('exposure').object.status.containerStatuses)
