apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: college}
spec:
  cluster: {profile: 7, setup: manual, nodes: 1, zones: 1}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        ssh control-plane kubeadm init --pod-network-cidr=10.244.0.0/16
        scp control-plane:/etc/kubernetes/admin.conf ~/.kube/config
        ssh node-1 "$(ssh control-plane kubeadm token create --print-join-command)"
        kubectl delete secrets -n kube-system --field-selector type=bootstrap.kubernetes.io/token
  experiment:
    duration: 100s
  goals:
  - name: key
    test:
    - {run: kubectl apply -f /opt/addons/kindnet.yaml, expect: "node('node-1').ready == 'True'", within: 60s}
    expect: >-
      node('node-1').ready == 'False' && command('set-up').exitCode == 0
