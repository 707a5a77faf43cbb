apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: weather}
spec:
  cluster: {profile: 7, provider: bare-metal, nodes: 1}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run:
        node: node-1
        line: |-
          systemctl disable containerd
  - name: reboot
    at: 3s
    reveal: Never
    fault: {kind: NodeCrash, target: {names: [node-1]}, duration: 5s}
  experiment:
    duration: 75s
  goals:
  - name: key
    test:
    - {node: node-1, run: systemctl enable --now containerd, expect: "node('node-1').ready == 'True'", within: 60s}
    expect: >-
      node('node-1').ready != 'True'
