apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: multi-attach}
spec:
  title: The order service does not fail over
  description: >-
    The machine that runs the order service is about to lose power, and cannot be repaired today. The Pod should be
    replaced within about a minute, but the last time this happened the service stayed down. Get it serving again, with
    its existing orders. Change only what is needed, and give up no safeguard, setting or data for it.
  minutes: 10
  difficulty: 2
  knowledge: Commands
  cluster: {profile: 4, zones: 1, nodes: 3}
  params:
    victim: {pick: "pods('app=orders').map(p, p.node)"}
    disk: {pick: "objects('pv').map(v, v.metadata.name)"}
  manifests: [multi-attach-app.yaml]
  timeline:
  - name: orders
    at: 1s
    reveal: Never
    do: {kubectl: "exec deployment/orders -- sh -c 'echo order 1042 > /usr/share/nginx/html/index.html'"}
  - name: customers
    at: 2s
    reveal: Never
    do: {traffic: {name: users, to: svc/orders, rps: 1}}
  - name: crash
    at: 5s
    fault: {kind: NodeCrash, target: {names: ["{{ victim }}"]}}
  - name: alert
    when: pods('app=orders').size() > 1
    do: {say: "Alert: the order service is still down, although its Pod has been replaced."}
  let:
    orders: deployment('orders')
  goals:
  - name: orders-served
    since: crash
    within: 15m
    stable: 10s
    points: 10
    let:
      inService: nodes().filter(n, n.name != victim && n.ready == 'True' && !n.unschedulable && n.taints.size() == 0)
    expect: >-
      orders.pods.exists(p, p.ready && p.node != victim
      && p.object.spec.volumes.exists(v, has(v.persistentVolumeClaim)
      && get('pvc', v.persistentVolumeClaim.claimName).spec.volumeName == disk))
      && http('laptop', 'http://orders').body.contains('order 1042') && inService.size() == 2
    preserve: {allow: [Node/node-* ready cordon taints deleted, PersistentVolume/* spec:persistentVolumeReclaimPolicy]}
    test:
    - run: kubectl exec {{ orders.pods.filter(p, p.ready)[0].name }} -- sh -c 'echo order 1043 >> /usr/share/nginx/html/index.html'
      say: The service shows its orders, but cannot store new ones.
    - run: kubectl rollout restart deployment orders && kubectl rollout status deployment orders
      say: The service answers, but its next rollout would hang. Only Pods on one node can use the disk at a time.
    - expect: http('laptop', 'http://orders').body.contains('order 1043')
      say: The service answers, but a new order would not survive the replacement of its Pod. Serve the orders from the disk.
    - let: {next: "orders.pods[0].node"}
      fault: {kind: NodeCrash, target: {names: ["{{ next }}"]}}
      expect: orders.pods.all(p, p.node != next)
      within: 2m
      say: The next time that a node fails, its Pod would no longer be replaced within about a minute.
    unless:
    - when: "!exists('pv', disk)"
      say: The disk was deleted, and the orders with it. Its reclaim policy was Delete.
    - when: "!exists('Deployment', 'orders') || orders.replicas < 1"
      say: The service needs Deployment orders with 1 replica.
    - when: >-
        !orders.podSpec.?volumes.orValue([]).exists(v, has(v.persistentVolumeClaim)
        && v.persistentVolumeClaim.claimName == 'orders')
      say: The existing orders are on the disk of the claim orders. The Pod must mount it.
    - when: >-
        pods('app=orders').exists(p, p.node == victim && p.terminating)
        && events('SuccessfulCreate').filter(e, e.regarding.startsWith('ReplicaSet/orders')).size() > 2
      say: Every new Pod waits for the same disk, which the old Pod still holds.
    - when: pods('app=orders').exists(p, p.node == victim && p.terminating)
      say: The replacement is not serving, and the old Pod is still Terminating.
    - when: inService.size() != 2
      say: The two healthy nodes must stay in service.
    - when: "true"
      say: No replacement Pod is serving the orders yet.
  hints:
  - goal: orders-served
    after: 90s
    text: Read the events of the new Pod with `kubectl describe pod NAME`, then run `kubectl get volumeattachments`.
  - goal: orders-served
    after: 3m
    cost: 1
    text: >-
      Kubernetes cannot tell a dead machine from an unreachable one that is still writing to the disk. You know that it
      is off. There is a taint for saying so.
  - goal: orders-served
    after: 5m
    cost: 3
    text: Run `kubectl taint node NAME node.kubernetes.io/out-of-service=nodeshutdown:NoExecute` for the dead node.
  debrief: |
    **Cause.** The disk attaches to one node at a time. The evicted Pod stayed Terminating, because only its kubelet
    can confirm that it has stopped. While that Pod exists, the disk stays attached to the dead node, however long you
    wait.

    **Diagnosis.**

    - `kubectl describe pod NAME` shows a Multi-Attach error that names the old Pod.
    - `kubectl get volumeattachments` shows the disk on the node that is NotReady.

    **Fix.** Make sure that the machine is off, then declare the node out of service:

    ```console
    kubectl taint node NAME node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
    ```

    Kubernetes deletes the node's Pods and detaches their disks without waiting for the kubelet. Remove the taint when
    the machine is back. Force-deleting the old Pod also works, but the attach/detach controller then waits six more
    minutes for an unmount. Either way, detaching a disk from a machine that is still writing can corrupt its data.

    See [Non-graceful node shutdown](https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#non-graceful-node-shutdown).
