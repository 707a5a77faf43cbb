apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: dairy}
spec:
  cluster: {profile: 7, nodes: 1}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run:
        node: node-1
        line: |-
          crictl config runtime-endpoint unix:///run/crio/crio.sock
  - name: run
    at: 2s
    reveal: Never
    do:
      run: |-
        kubectl run tanks --image=orrery.dev/server:1
  experiment:
    duration: 15s
  goals:
  - name: key
    test:
    - {node: node-1, run: "crictl config runtime-endpoint unix:///run/containerd/containerd.sock && crictl ps"}
    expect: >-
      pod('tanks').ready && node('node-1').ready == 'True'
