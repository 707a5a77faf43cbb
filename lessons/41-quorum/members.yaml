apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: members}
spec:
  title: How many failures etcd survives
  cluster: {profile: 7, provider: bare-metal, nodes: 1, etcdTopology: external, etcd: "{{ members }}"}
  let:
    hasLeader: etcd().leader != ''
    running: "etcd().members - (happened('second') ? 2 : happened('first') ? 1 : 0)"
  timeline:
  - {name: first, title: One member fails, at: 5s, fault: {kind: NodeCrash, target: {names: [etcd-1]}}}
  - {name: second, title: Another fails, at: 15s, fault: {kind: NodeCrash, target: {names: [etcd-2]}}}
  experiment:
    duration: 25s
    settings:
      members: {label: etcd members, choices: [3, 4, 5]}
    solution: {members: 5}
    readouts:
    - label: After both failures
      value: "hasLeader ? 'A leader' : 'No leader'"
      says: {A leader: etcd still has a leader, No leader: etcd has no leader}
    - {label: Quorum, value: etcd().members / 2 + 1, says: "needs {} running members for a quorum"}
    rows:
    - {label: Running members, value: running, threshold: {label: Quorum, value: etcd().members / 2 + 1}}
    - {label: etcd, value: "hasLeader ? 'Has a leader' : 'No leader'", colors: {Has a leader: green, No leader: red}}
  goals:
  - {name: available, title: Have a leader after both failures, expect: hasLeader}
