apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: zone-loss}
spec:
  title: A third of the shop stops responding
  description: >-
    The shop runs 6 replicas across three zones. In 30 seconds, some of them will stop responding. Have 6 replicas ready
    again within 2 minutes of that, and keep the success rate above 60%. Time is short, so pause the clock while you
    think. Change only what is needed, and give up no safeguard, setting or data for it.
  minutes: 5
  difficulty: 1
  knowledge: Commands
  seed: 42
  cluster: {profile: 4, zones: 3, nodesPerZone: 1}
  manifests: [shop.yaml]
  traffic: [{name: users, to: svc/web, rps: 5}]
  timeline:
  - name: lose-zone
    at: 30s
    fault: {kind: ZoneOutage, target: {zones: [zone-b]}, duration: 10m}
    reveal: OnGoal
  let:
    web: deployment('web')
  goals:
  - name: served
    mode: Always
    expect: traffic('users').success > 0.6
    points: 5
  - name: recovered
    since: lose-zone
    within: 2m
    stable: 10s
    let:
      zones: web.pods.filter(p, p.ip in endpoints('web').addresses).map(p, node(p.node).zone) .filter(zone, zone != 'zone-b')
    expect: zones.size() >= 6 && zones.distinct().size() == 2
    points: 5
    preserve: {allow: [Node/node-2 ready cordon taints deleted]}
    unless:
    - when: "!exists('Deployment', 'web')"
      say: Deployment web is gone. The shop needs it, with 6 replicas.
    - when: nodes().exists(n, n.unschedulable && pods('app=shop').exists(p, p.node == n.name && !p.terminating))
      say: Cordoning keeps new Pods off a node. It does not replace the Pods that are already there.
    - when: web.pods.map(p, p.node).distinct().size() == 1
      say: All replicas are now in one zone, so the next outage could stop the whole shop.
    - when: "true"
      say: Fewer than 6 replicas are ready. Check where the others are, and whether they are being replaced.
  hints:
  - goal: recovered
    after: 20s
    text: "Check the nodes and their heartbeats: kubectl get nodes, and kubectl describe leases -n kube-node-lease."
  - goal: recovered
    after: 60s
    cost: 1
    text: >-
      Pods tolerate an unreachable node for 300 seconds by default. Delete the Pods on that node to have them replaced
      now.
  debrief: |
    **Cause.** zone-b lost power. After about 50 seconds without a heartbeat, the node lifecycle controller marked its
    node unreachable, and the Pods there stopped receiving traffic. By default, Pods tolerate that for another 300
    seconds before they are evicted and replaced.

    **Diagnosis.**

    - `kubectl get nodes -L topology.kubernetes.io/zone` shows the node that is `NotReady`.
    - `kubectl get pods -o wide` shows the Pods that are still bound to it.
    - `kubectl describe pod NAME` lists their tolerations.

    **Fix.** Delete those Pods or scale up, so that the ReplicaSet creates Pods in the other zones. To recover
    automatically, lower `tolerationSeconds` in the Pod template.

    See [Taints and tolerations](https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/).
