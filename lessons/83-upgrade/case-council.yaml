apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: council}
spec:
  cluster: {profile: 7, provider: bare-metal, version: "1.35", nodes: 1}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run:
        node: control-plane
        line: |-
          sed -i 's/v1.35/v1.36/' /etc/apt/sources.list.d/kubernetes.list
          apt-get update
          apt-mark unhold kubeadm kubelet
          apt-get install -y kubeadm='1.36.3-*'
          kubeadm upgrade apply v1.36.3 --yes
  - name: worker
    when: "!command('set-up').running"
    reveal: Never
    do:
      run:
        node: node-1
        line: |-
          sed -i 's/v1.35/v1.36/' /etc/apt/sources.list.d/kubernetes.list
          apt-get update
          apt-mark unhold kubeadm kubelet
          apt-get install -y kubeadm='1.36.3-*'
          kubeadm upgrade node
          apt-get install -y kubelet='1.36.3-*'
  experiment:
    duration: 170s
  goals:
  - name: key
    test:
    - {node: node-1, run: systemctl restart kubelet, expect: "node('node-1').object.status.nodeInfo.kubeletVersion == 'v1.36.3'", within: 30s}
    expect: >-
      command('worker').exitCode == 0 && node('node-1').object.status.nodeInfo.kubeletVersion.startsWith('v1.35')
