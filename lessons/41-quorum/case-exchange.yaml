apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: exchange}
spec:
  cluster: {profile: 7, provider: bare-metal, controlPlanes: 3, nodes: 1}
  timeline:
  - name: crash
    title: A machine loses power
    at: 4s
    fault: {kind: NodeCrash, target: {names: ["{{ lease('kube-scheduler', 'kube-system').holder.split('_')[0] }}"]}}
  - name: create
    title: The Pod is created
    at: 8s
    do:
      run: |-
        until kubectl run trades --image=orrery.dev/server:1 --request-timeout=1s; do sleep 0.2; done
  experiment:
    duration: 32s
    rows:
    - label: Healthy etcd members
      value: >-
        string(etcd().healthy) + ' of 3'
    - label: etcd
      value: >-
        etcd().leader == '' ? 'No leader' : 'Has a leader'
      colors: {Has a leader: green, No leader: red}
    - label: The Pod
      value: >-
        pod('trades').node == '' ? 'Without a node' : 'Scheduled'
      colors: {Without a node: amber, Scheduled: green}
  goals:
  - name: key
    expect: >-
      pod('trades').node != '' && etcd().healthy == 2
  - name: waits
    mode: Eventually
    stable: 6s
    expect: >-
      pod('trades').node == '' && etcd().leader != ''
