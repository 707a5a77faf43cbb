title: Remove a worker from the cluster
competencies: [A5.3, A5.4]
lesson: kubeadm
track: cluster
minutes: 5
nodes: 1
host: <<node>>
variables:
  replicas: [2, 3]
  scratch: [{volumes: "[]", flag: ""}, {volumes: "[{name: cache, emptyDir: {}}]", flag: --delete-emptydir-data}]
deployments:
- name: <<app>>
  replicas: <<replicas>>
  pod:
    volumes: <<scratch.volumes>>
    tolerations: [{key: dedicated, value: <<ns>>}]
    affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [<<node>>]}]}}]}}
text: The machine `<<node>>` goes back to its vendor. First move its workloads away. Then remove it from the cluster, and erase its credentials and what else kubeadm set up on it. Leave it powered on. Afterwards, `<<app>>` must still have <<replicas>> ready replicas.
docs: ["https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/#remove-the-node"]
let:
  podEvents: objects('Event', '', '<<ns>>').filter(e, e.involvedObject.name.startsWith('<<app>>-'))
  started: podEvents.filter(e, e.reason == 'Started' && e.source.host == '<<node>>').map(e, e.involvedObject.name)
  stopped: podEvents.filter(e, e.reason == 'Killing').map(e, e.involvedObject.name)
guard:
- expect: <<workload>>.pods.filter(p, p.ready && p.node != '<<node>>').size() >= <<replicas>>
  say: "`<<app>>` has fewer than <<replicas>> ready Pods on other nodes."
allow: [Node/<<node>>]
checks:
- text: The workloads have moved to other nodes, and the Node takes no new ones.
  expect: "!exists('Node', '<<node>>') || node('<<node>>').unschedulable"
- text: The Node is gone. Its Pods were shut down in order first, and run elsewhere.
  points: 2
  # Only a kubelet that still works reports that it stops a container.
  expect: "!exists('Node', '<<node>>') && started.all(name, name in stopped)"
  test:
  - expect: >-
      objects('Event').filter(e, e.reason == 'RemovingNode' && e.involvedObject.name == '<<node>>').all(removal,
      !objects('Event', '', '<<ns>>').exists(e, e.reason == 'Killing' && e.source.host == '<<node>>' && timestamp(e.lastTimestamp) > timestamp(removal.lastTimestamp)))
    within: 0s
    say: The Node was deleted while it still ran Pods.
- text: The machine has no credentials or kubeadm configuration left.
  points: 2
  expect: >-
    ['/etc/kubernetes/kubelet.conf', '/etc/kubernetes/pki/ca.crt', '/var/lib/kubelet/config.yaml', '/var/lib/kubelet/kubeadm-flags.env',
    '/var/lib/kubelet/instance-config.yaml', '/var/lib/kubelet/pki/kubelet-client-current.pem']
    .all(path, !file('node/<<node>>', path).exists)
  test:
  - {node: <<node>>, run: 'test -z "$(crictl ps -q)"', say: Containers of the cluster still run on the machine.}
  unless:
  - when: file('node/<<node>>', '/etc/kubernetes/kubelet.conf').exists && !exists('Node', '<<node>>')
    say: The machine still has its credentials. Deleting the Node does not run `kubeadm reset` there.
hint: There are three steps, and their order matters. Start with `kubectl drain`.
explanation: Drain the node, run `kubeadm reset` on it, and delete the Node. A kubelet that keeps its certificate registers again when it restarts, and `kubeadm reset` leaves the Node object.
solution:
- kubectl drain <<node>> --ignore-daemonsets <<scratch.flag>>
- {node: <<node>>, line: kubeadm reset --force}
- kubectl delete node <<node>>
wrong:
- {why: Leaves the credentials, edit: {kubeadm reset --force: systemctl stop kubelet}}
- {why: Leaves the Node, edit: {kubectl delete node: kubectl get node}}
- why: Removes only the credentials
  edit: {kubeadm reset --force: "systemctl stop kubelet; rm -r /etc/kubernetes/kubelet.conf /var/lib/kubelet/pki"}
- {why: Resets the machine under its Pods, edit: {kubectl drain: echo, kubectl delete node <<node>>: kubectl delete node <<node>> && sleep 90}}
- {why: Deletes the Node instead of draining it, run: kubectl delete node <<node>> && sleep 90 && ssh <<node>> kubeadm reset --force}
right:
- {why: Moves the Pods with a rollout, edit: {kubectl drain: kubectl cordon <<node>> && kubectl rollout restart deployment <<app>> && kubectl rollout status deployment <<app>> && echo}}
- {why: Adds replicas first, edit: {kubectl drain: kubectl cordon <<node>> && kubectl scale deployment <<app>> --replicas=4 && kubectl drain}}
- {why: Inspects the node with a debugging Pod first, edit: {kubectl drain: kubectl debug node/<<node>> --image=busybox:1.37 -- true && sleep 10 && kubectl drain --force}}
