apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: shipyard}
spec:
  cluster: {profile: 7, provider: bare-metal, controlPlanes: 2, nodes: 2}
  experiment:
    duration: 2s
  goals:
  - name: without-1
    test:
    - {fault: {kind: NodeCrash, target: {names: [control-plane-1]}}, wait: 5s, expect: "etcd().leader == ''"}
    expect: >-
      etcd().healthy == 2
  - name: without-2
    test:
    - {fault: {kind: NodeCrash, target: {names: [control-plane-2]}}, wait: 5s, expect: "etcd().leader == ''"}
    expect: >-
      etcd().healthy == 2
