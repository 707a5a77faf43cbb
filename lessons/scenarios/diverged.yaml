apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: diverged}
spec:
  title: kubectl gives different answers each time
  description: >-
    control-plane-1 has rebooted after a storage outage. Since then, `kubectl get deployments` lists the shop on some
    tries and nothing on others. Make all three API servers give the right answer, and leave the control plane with its
    full redundancy. Do not lose the shop. You can open a shell on each control plane machine. Change only what is
    needed, and give up no safeguard, setting or data for it.
  minutes: 15
  difficulty: 3
  knowledge: Commands
  cluster: {profile: 4, provider: bare-metal, controlPlanes: 3, nodes: 1}
  params:
    original: {pick: "[get('Deployment', 'web').metadata.uid]"}
  manifests: [storefront.yaml]
  traffic: [{name: users, to: svc/web, rps: 1}]
  timeline:
  - name: lose-disk
    at: 1s
    reveal: OnGoal
    fault: {kind: EtcdDiskLoss, target: {names: [control-plane-1]}}
  - name: reboot
    at: 1200ms
    reveal: Always
    fault: {kind: NodeCrash, target: {names: [control-plane-1]}, duration: 5s}
  # The goal needs to know what this one API server answers from its cache.
  - name: ask-first-api-server
    when: since('reboot') > duration('10s')
    every: 10s
    reveal: Never
    do:
      run:
        node: control-plane-1
        line: >-
          kubectl --kubeconfig /etc/kubernetes/admin.conf --server https://10.0.0.10:6443 --request-timeout 5s
          get deployments -o name > /run/api-check.new 2>&1; mv /run/api-check.new /run/api-check
  openWhen: file('node/control-plane-1', '/run/api-check').exists && file('node/control-plane-1', '/run/api-check').text == ''
  let:
    web: deployment('web')
  goals:
  - name: one-cluster
    since: reboot
    within: 25m
    stable: 15s
    points: 10
    expect: >-
      etcd().members == 3 && etcd().healthy == 3 && get('Deployment', 'web').metadata.uid == original
      && file('node/control-plane-1', '/run/api-check').text.contains('deployment.apps/web') && web.ready >= 3
      && node('control-plane-1').ready == 'True'
    preserve: {}
    test:
    - node: control-plane-2
      run: |
        for address in 10.0.0.10 10.0.0.11 10.0.0.12; do
          kubectl --kubeconfig /etc/kubernetes/admin.conf --server https://$address:6443 --request-timeout 5s \
            get deployments -o name | grep web || exit 1
        done
      say: Not all three API servers list the shop.
    - fault: {kind: NodeCrash, target: {names: [control-plane-3]}, duration: 45s}
      node: control-plane-1
      run: &write |
        sleep 15
        kubectl --kubeconfig /etc/kubernetes/admin.conf --server https://10.0.0.10:6443 --request-timeout 20s \
          annotate namespace default written=$(date +%s) --overwrite
      say: Without control-plane-3, the API server on control-plane-1 would not accept writes.
    - wait: 30s
    - survives: Reboot
      expect: etcd().members == 3 && etcd().healthy == 3
      say: After a reboot, etcd would not have 3 healthy members.
    - fault: {kind: NodeCrash, target: {names: [control-plane-2]}}
      node: control-plane-1
      run: *write
      say: Without control-plane-2, the API server on control-plane-1 would not accept writes.
    unless:
    - when: "!exists('Deployment', 'web') || get('Deployment', 'web').metadata.uid != original"
      say: The original Deployment web is not in etcd. Were the members that held the real data stopped or wiped?
    - when: "!file('node/control-plane-1', '/etc/kubernetes/manifests/kube-apiserver.yaml').exists && etcd().healthy < 3"
      say: Stopping the API server hides the wrong answers, and is a good first step. The cluster is still one etcd member short.
    - when: etcd().members != 3
      say: >-
        The cluster that holds the shop has {{ etcd().members }} voting etcd members, and needs 3. A learner has no vote
        until it is promoted.
    - when: etcd().healthy < 3
      say: The control plane does not have its full redundancy back yet.
    - when: web.ready < 3
      say: The shop needs its 3 ready replicas.
    - when: >-
        node('control-plane-1').ready != 'True' && file('node/control-plane-1', '/run/api-check').text.contains('web')
      say: The API servers agree, but the node control-plane-1 is not Ready yet. Its kubelet may need a minute to reconnect.
    - when: "true"
      say: >-
        etcd is whole again, but the API server on control-plane-1 does not list the shop yet. It must be running, and
        must not use a cache that it filled from other data.
  hints:
  - goal: one-cluster
    after: 1m
    text: >-
      The load balancer picks an API server for each command, and each API server uses the etcd member on its own
      machine. Compare `etcdctl member list` on control-plane-1 and control-plane-2. Its certificates are in
      /etc/kubernetes/pki/etcd.
  - goal: one-cluster
    after: 4m
    cost: 1
    text: >-
      The member on control-plane-1 started without data and founded a cluster of its own. Read its --initial-cluster
      flag. Replace the member: remove its old ID from the real cluster, add it again, and start it with an empty data
      directory and the flags that `etcdctl member add` prints.
  - goal: one-cluster
    after: 8m
    cost: 3
    text: >-
      On control-plane-1, move etcd.yaml and kube-apiserver.yaml out of /etc/kubernetes/manifests and delete
      /var/lib/etcd/member. On control-plane-2, run `etcdctl member remove ID` and `etcdctl member add control-plane-1
      --peer-urls https://10.0.0.10:2380`. In etcd.yaml, list all three members in --initial-cluster and add
      --initial-cluster-state=existing. Then move both manifests back.
  debrief: |
    **Cause.** The etcd member on control-plane-1 lost its data directory. etcd reads `--initial-cluster` only when
    that directory is empty, and on the first node kubeadm lists only that node. So the member founded a new, empty
    cluster of one. Its API server became ready, and the load balancer sent it a third of all new connections. This is
    called **split brain**. Raft did not fail: it cannot protect two clusters from each other.

    **Diagnosis.**

    - `kubectl get deployments --server https://10.0.0.10:6443` asks one API server, and finds nothing.
    - `etcdctl member list` shows one member on control-plane-1 and three on the others.
    - etcd's log on control-plane-1 says `request cluster ID mismatch`.

    **Fix.** Stop the API server and etcd on control-plane-1, and delete the new data. In the real cluster, run
    `etcdctl member remove` for the old ID, then `etcdctl member add`. Start the member with all three in
    `--initial-cluster` and with `--initial-cluster-state=existing`, and start the API server last. Act quickly: a
    kubelet that reconnects to the empty cluster finds no Pods assigned to it.

    **Prevention.** With those two flags in every manifest, a member without data cannot found a cluster.

    The cause comes from [kubespray issue 13261](https://github.com/kubernetes-sigs/kubespray/issues/13261). Its author
    reports split brain in several clusters after storage disruptions wiped or corrupted etcd's data, and proposes
    those two flags. They recovered with `--force-new-cluster`. The symptoms and the repair here are this drill's own.
