apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: not-ready}
spec:
  title: A node is NotReady
  description: >-
    Within a minute, monitoring will report a node as NotReady, although its machine has power and users see no errors.
    Bring the node back into service, with all 3 replicas of the shop ready. Change only what is needed, and give up no
    safeguard, setting or data for it.
  minutes: 5
  difficulty: 1
  knowledge: Commands
  cluster: {profile: 4, nodes: 3}
  params:
    victim: {pick: "pods('app=web').map(p, p.node)"}
  manifests: [storefront.yaml]
  traffic: [{name: users, to: svc/web, rps: 2}]
  timeline:
  - name: stop-kubelet
    at: 1s
    reveal: OnGoal
    do: {run: {node: "{{ victim }}", line: systemctl stop kubelet}}
  - name: alert
    when: node(victim).ready != 'True'
    do: {say: "Alert: {{ victim }} is NotReady."}
  let:
    web: deployment('web')
  goals:
  - name: node-in-service
    within: 15m
    stable: 20s
    points: 10
    expect: >-
      node(victim).ready == 'True' && !node(victim).unschedulable && node(victim).taints.size() == 0
      && lease(victim).age < duration('15s') && web.ready >= 3 && endpoints('web').ready >= 3
    preserve: {}
    test:
    - pod: {node: "{{ victim }}"}
      expect: reaches('new', 'http://web')
      say: The node starts Pods, but they cannot reach the shop.
    - survives: Reboot
    unless:
    - when: "!exists('Deployment', 'web') || web.replicas < 3"
      say: The shop needs Deployment web with at least 3 replicas.
    - when: "!exists('Node', victim)"
      say: Deleting the Node object hides the alert, but does not repair the machine. It has to register again.
    - when: node(victim).unschedulable
      say: The node is cordoned. It must be Ready and accept new Pods.
    - when: node(victim).ready == 'True' && node(victim).taints.exists(key, !key.startsWith('node.kubernetes.io/'))
      say: The node is Ready, but a taint keeps new Pods off it.
    - when: "true"
      say: A node or its Pods are not healthy yet.
  hints:
  - goal: node-in-service
    after: 30s
    text: Run kubectl get nodes. Once one is NotReady, read its conditions with kubectl describe node NAME.
  - goal: node-in-service
    after: 2m
    cost: 1
    text: >-
      In the diagram, choose Open a shell from that machine's menu. Check its services with systemctl status kubelet
      containerd.
  - goal: node-in-service
    after: 4m
    cost: 3
    text: Run systemctl start kubelet on that machine.
  debrief: |
    **Cause.** The kubelet on one node was stopped, so it no longer renewed the node's Lease. After about 50 seconds,
    the node lifecycle controller set the Ready condition to `Unknown` and marked the node's Pods not ready. Their
    containers kept running under containerd, which is why no request failed.

    **Diagnosis.**

    - `kubectl describe node NAME` says "Kubelet stopped posting node status".
    - On the machine, `systemctl status kubelet` shows that the service is inactive.
    - `crictl ps` shows that the containers still run.

    **Fix.** Run `systemctl start kubelet` on the machine. If a kubelet stops again, read `journalctl -u kubelet`.
    From the control plane, a stopped kubelet, a network partition and a power failure all look the same.

    See [Troubleshooting clusters](https://kubernetes.io/docs/tasks/debug/debug-cluster/).
