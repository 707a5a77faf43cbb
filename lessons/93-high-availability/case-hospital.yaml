apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: hospital}
spec:
  cluster: {profile: 7, provider: bare-metal, controlPlanes: 3, etcdTopology: external, nodes: 2}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run:
        node: node-2
        line: |-
          sed -i 's#server: .*#server: https://10.0.0.10:6443#' /etc/kubernetes/kubelet.conf
          systemctl restart kubelet
  - name: crash
    at: 8s
    reveal: Never
    fault: {kind: NodeCrash, target: {names: [control-plane-1]}}
  experiment:
    duration: 85s
  goals:
  - name: key
    expect: >-
      node('node-2').ready == 'Unknown' && node('node-1').ready == 'True'
