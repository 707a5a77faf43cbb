apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: stuck-drain}
spec:
  title: Node maintenance is stuck
  description: >-
    A node needs a kernel update, but the maintenance script cannot drain it. Finish the drain and leave the node
    cordoned. At least 2 replicas of the shop must stay ready throughout, and next week's drain must be just as safe
    without your help. Change only what is needed, and give up no safeguard, setting or data for it.
  minutes: 7
  difficulty: 1
  knowledge: Commands
  cluster: {profile: 4, nodes: 3}
  params:
    victim: {pick: "pods('app=web').map(p, p.node)"}
    budget: {pick: "['--min-available=3', '--min-available=100%', '--max-unavailable=0']"}
  manifests: [storefront.yaml]
  traffic: [{name: users, to: svc/web, rps: 2}]
  timeline:
  - name: create-budget
    at: 1s
    reveal: OnGoal
    do:
      kubectl: create pdb web --selector=app=web {{ budget }}
  - name: maintenance
    at: 3s
    reveal: OnGoal
    do:
      kubectl: drain {{ victim }} --ignore-daemonsets --timeout=10s || true
  - name: alert
    at: 14s
    do: {say: "Maintenance: draining {{ victim }} timed out."}
  let:
    web: deployment('web')
  goals:
  - name: node-drained
    within: 15m
    stable: 10s
    points: 7
    let:
      hasBudget: objects('pdb').exists(b, b.status.expectedPods >= 3 && b.status.desiredHealthy >= 2)
    expect: >-
      node(victim).unschedulable && web.ready >= 3 && pods('', '*').all(p, p.node != victim
      || p.object.metadata.?ownerReferences.orValue([]).exists(o, o.kind == 'DaemonSet')) && hasBudget
      && nodes().all(n, n.name == victim || n.taints.size() == 0)
    preserve: {allow: [Node/node-* cordon taints ready, PodDisruptionBudget/* created]}
    test:
    # By next week, an autoscaler may have removed the extra replicas.
    - run: |
        for least in {{ objects('hpa').map(h, string(h.spec.minReplicas)).join(' ') }}; do
          kubectl delete hpa --all && kubectl scale deployment web --replicas=$least && sleep 5
        done
    - run: kubectl uncordon node-1 node-2 node-3 && kubectl drain {{ web.pods[0].node }} --pod-selector app=web --timeout=60s
      say: The node is empty, but the next drain would get stuck in the same way.
    - run: kubectl create deployment orrery-other --image=orrery.dev/server:1 --replicas=2 && kubectl rollout status deployment orrery-other
    - run: kubectl cordon node-1 node-2 node-3 && kubectl drain node-1 node-2 node-3 --pod-selector app=web --timeout=5s || true
      expect: endpoints('web').ready >= 2
      stable: 5s
      say: Draining several nodes at once would leave fewer than 2 replicas. The budget must cover the shop's Pods, and no others.
    unless:
    - when: "!exists('Deployment', 'web') || web.replicas < 3"
      say: The shop needs Deployment web with at least 3 replicas.
    - when: elapsed > duration('5s') && !hasBudget
      say: The next drain could take the shop down. It needs a disruption budget that keeps at least 2 Pods available.
    - when: nodes().exists(n, n.name != victim && n.taints.size() > 0)
      say: Only {{ victim }} needs the update. The other nodes must accept Pods.
    - when: "true"
      say: "{{ victim }} must be cordoned and drained, with all replicas of the shop ready on other nodes."
  - name: shop-available
    mode: Always
    points: 3
    expect: endpoints('web').ready >= 2
    unless:
    - when: "true"
      say: Fewer than 2 replicas of the shop were ready.
  hints:
  - goal: node-drained
    after: 30s
    text: "Run the drain yourself and read its output: kubectl drain NODE --ignore-daemonsets --timeout=20s."
  - goal: node-drained
    after: 2m
    cost: 1
    text: Look at ALLOWED DISRUPTIONS in kubectl get pdb.
  - goal: node-drained
    after: 4m
    cost: 3
    text: >-
      Run kubectl edit pdb web, and set either minAvailable: 2 or maxUnavailable: 1. Then drain the node again.
  debrief: |
    **Cause.** A PodDisruptionBudget required all 3 replicas to be available. `kubectl drain` uses the Eviction API,
    which refuses any eviction that would violate a budget, so retrying could never succeed.

    **Diagnosis.**

    - `kubectl drain NODE --ignore-daemonsets` says that it cannot evict the Pod.
    - `kubectl get pdb` shows 0 allowed disruptions although every Pod is ready.

    **Fix.** Allow one disruption, for example with `maxUnavailable: 1`, and drain again. Adding a replica also works
    if `minAvailable` is a fixed number. Deleting the Pod bypasses the budget, but leaves the problem for the next
    drain.

    See [Disruptions](https://kubernetes.io/docs/concepts/workloads/pods/disruptions/).
