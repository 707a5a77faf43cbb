apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: members}
spec:
  title: How many failures etcd survives
  cluster: {profile: 4, provider: bare-metal, nodes: 1, etcdTopology: external, etcd: "{{ members }}"}
  let:
    hasLeader: etcd().leader != ''
  timeline:
  - {name: first, title: One member fails, at: 5s, fault: {kind: NodeCrash, target: {names: [etcd-1]}}}
  - {name: second, title: A second member fails, at: 15s, fault: {kind: NodeCrash, target: {names: [etcd-2]}}}
  experiment:
    duration: 25s
    settings:
      members: {label: etcd members, choices: [3, 4, 5]}
    solution: {members: 5}
    readouts:
    - {label: Quorum, value: etcd().members / 2 + 1}
    - {label: Members left, value: etcd().members - 2}
    plots:
    - {label: etcd, value: "hasLeader ? 'Has a leader' : 'No leader'"}
  goals:
  - {name: available, title: Have a leader after both failures, expect: hasLeader}
