apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: list-storm}
spec:
  title: kubectl is slow, and the shop does not scale
  description: >-
    The shop was scaled to 5 replicas, but no new Pods appear, and every kubectl command takes many seconds. Get all 5
    ready, and keep the control plane responsive for a minute. You may change or remove software that is on trial. Give
    up no other safeguard, setting or data. Leave any `ORRERY_…` variable alone: it stands for the size of a
    large cluster.
  minutes: 12
  difficulty: 3
  knowledge: Commands
  cluster: {profile: 6, provider: bare-metal, nodes: 4, nodeSize: {cpu: "2", memory: 16Gi}}
  manifests: [storefront.yaml]
  traffic: [{name: users, to: svc/web, rps: 1}]
  past: 90s
  openWhen: deployment('web').replicas == 5
  timeline:
  - name: size-cluster
    at: 0s
    reveal: Never
    do:
      run:
        node: control-plane
        line: >-
          yq -i '.spec.containers[0].env = [{"name": "ORRERY_LIST_WEIGHT", "value": "450"}]'
          /etc/kubernetes/manifests/kube-apiserver.yaml
  - name: install-agent
    at: 45s
    reveal: OnGoal
    do: {apply: list-storm-agent.yaml}
  - name: scale-shop
    at: 80s
    do: {patch: {object: deployment/web, with: {spec: {replicas: 5}}}}
  let:
    web: deployment('web')
    agents: pods('app=agent', 'inventory').filter(p, !p.terminating)
    server: pod('kube-apiserver-control-plane', 'kube-system')
    isWeighted: server.object.spec.containers[0].?env.orValue([]).exists(e, e.name == 'ORRERY_LIST_WEIGHT' && e.value == '450')
    isLed: >-
      ['kube-scheduler', 'kube-controller-manager'].all(name, lease(name, 'kube-system').age < duration('8s'))
  goals:
  - name: control-plane-restored
    within: 20m
    stable: 60s
    points: 10
    expect: web.ready >= 5 && isLed && isWeighted
    preserve:
      allow: ["*/inventory/*", "*/inventory"]
    test:
    - run: kubectl delete pods -A -l app=agent --wait=false
      expect: isLed
      throughout: 60s
      say: The control plane works now, but would be overloaded again once the cluster's Pods are replaced.
    unless:
    - when: "!exists('Deployment', 'web') || web.replicas < 5"
      say: The shop needs Deployment web with 5 replicas.
    - when: "!isWeighted"
      say: ORRERY_LIST_WEIGHT stands for the real number of Pods. Set it back to 450.
    - when: >-
        !isLed && agents.size() > 0 && (!exists('DaemonSet', 'agent', 'inventory')
        || daemonSet('agent', 'inventory').object.metadata.generation
        > daemonSet('agent', 'inventory').object.status.observedGeneration
        || has(get('Namespace', 'inventory').metadata.deletionTimestamp))
      say: Your change is stored, but the old Pods still run. Which component would remove them, and is it working?
    - when: "!isLed && web.ready >= 5"
      say: The control plane recovered for a moment, and then the load came back.
    - when: "true"
      say: The shop has not yet had 5 ready replicas and a responsive control plane for a minute.
  hints:
  - goal: control-plane-restored
    after: 60s
    text: >-
      Commands are slow, but they finish. Run kubectl get pods -A, and look at the restarts and the ages. On the machine
      control-plane, crictl stats and crictl logs work without the API server.
  - goal: control-plane-restored
    after: 3m
    cost: 1
    text: >-
      Run kubectl get --raw /metrics | grep LIST twice, and see which counter grows. Then read the command of the newest
      workload.
  - goal: control-plane-restored
    after: 5m
    cost: 3
    text: >-
      Stop the load with kubectl delete clusterrolebinding inventory, which needs no controller. Then run kubectl delete
      daemonset agent -n inventory.
  debrief: |
    **Cause.** A new DaemonSet listed every Pod of the cluster, from six loops on every node, only to find the Pods of its
    own node. That load grows with the number of nodes times the number of Pods, so a small test cluster does not show it.

    The API server ran out of CPU, and all requests waited. The scheduler and the controller manager could not renew their
    leader Leases in time, so they exited, and could not become leaders again. The shop's running Pods kept serving.

    **Diagnosis.**

    - `kubectl get pods -A` shows that both components restarted just after the Pods in `inventory` appeared.
    - `crictl stats` on `control-plane` shows that the API server uses both CPUs.
    - `kubectl get --raw /metrics | grep LIST` shows a growing count of Pod lists with `scope="cluster"`.
    - `kubectl get daemonset agent -n inventory -o yaml` shows who sends them.

    **Fix.** Deleting or editing the DaemonSet is not enough, because the controller manager must then remove its Pods.
    Cut the load in a way that needs no controller: delete the ClusterRoleBinding, since a refused request is cheap, or
    also delete the Pods yourself. A node agent should ask only for its own Pods, with
    `?fieldSelector=spec.nodeName=$NODE`, and watch them instead of listing them again.

    **The real incident.** On 11 December 2024, a new telemetry service made every node of OpenAI's clusters send
    expensive API requests. The control planes of most large clusters failed, and service discovery through DNS followed.
    Removing the service needed those same API servers, and full recovery took over four hours. Read [OpenAI's
    report](https://status.openai.com/incidents/ctrsv3lwd797).

    The agent here is invented, and a list of all Pods costs 450 times as much through `ORRERY_LIST_WEIGHT`, a variable
    that the real API server does not have. A real one also has [API Priority and
    Fairness](https://kubernetes.io/docs/concepts/cluster-administration/flow-control/), which reserves capacity for
    leader election. Orrery does not simulate it.
