apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: mill}
spec:
  cluster: {profile: 7, zones: 1, nodes: 2, podNetwork: flannel}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata: {name: client, labels: {app: client}}
      spec:
        nodeName: node-1
        containers:
        - name: client
          image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: rollers, labels: {app: rollers}}
      spec:
        nodeName: node-2
        containers:
        - name: rollers
          image: orrery.dev/server:1
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run:
        node: node-2
        line: |-
          iptables -A INPUT -s 10.244.0.0/16 -p udp --dport 8472 -j ACCEPT
          iptables -A INPUT -p udp -m conntrack --ctstate NEW -j DROP
  experiment:
    duration: 6s
  goals:
  - name: key
    test:
    - {node: node-2, run: iptables -I INPUT -s 10.0.0.0/16 -p udp --dport 8472 -j ACCEPT, expect: "reaches('client', pod('rollers').ip + ':8080')"}
    expect: >-
      !reaches('client', pod('rollers').ip + ':8080')
