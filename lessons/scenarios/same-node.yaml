apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: same-node}
spec:
  title: The whole shop goes down every few minutes
  description: >-
    The shop has 3 replicas, yet every few minutes all requests fail, and then it recovers by itself. End the outages
    with a rule that also applies to future Pods, instead of relying on defaults, and keep at least 3 replicas. Change
    only what is needed, and give up no safeguard, setting or data for it.
  minutes: 10
  difficulty: 2
  knowledge: Commands
  cluster: {profile: 4, nodes: 3}
  params:
    victim: {pick: "nodes().map(n, n.name)"}
  manifests: [same-node-app.yaml]
  traffic: [{name: users, to: svc/web, rps: 2}]
  timeline:
  - name: label-node
    at: 0s
    reveal: OnGoal
    do:
      kubectl: label node {{ victim }} pool=web
  - name: select-pool
    at: 1s
    reveal: OnGoal
    do: {patch: {object: deployment/web, with: {spec: {template: {spec: {nodeSelector: {pool: web}}}}}}}
  # Stands in for a kernel panic under load, on whichever node runs all replicas.
  - name: crash
    when: >-
      pods('app=web').filter(p, p.ready && !p.terminating).size() >= 3
      && pods('app=web').filter(p, p.ready && !p.terminating).map(p, p.node).distinct().size() == 1
    every: 3m
    reveal: OnGoal
    fault:
      kind: NodeCrash
      target: {names: ["{{ pods('app=web').filter(p, p.ready && !p.terminating)[0].node }}"]}
      duration: 70s
  - name: alert
    when: traffic('users').failed > 3
    do: {say: "Alert: requests to the shop are failing."}
  let:
    web: deployment('web')
  goals:
  - name: outages-ended
    within: 20m
    stable: 10s
    points: 10
    let:
      antiAffinity: web.podSpec.?affinity.?podAntiAffinity
      rules: web.podSpec.?topologySpreadConstraints.orValue([]).filter(c, c.maxSkew < web.replicas) + antiAffinity.?requiredDuringSchedulingIgnoredDuringExecution.orValue([]) + antiAffinity.?preferredDuringSchedulingIgnoredDuringExecution.orValue([]).map(p, p.podAffinityTerm)
      ownRules: >-
        rules.filter(rule, selects(rule.labelSelector, web.pods[0].object.metadata.labels)
        && selects(rule.?namespaceSelector.orValue({}), get('Namespace', 'default').metadata.labels))
    expect: >-
      web.rolledOut && web.ready >= 3 && web.pods.map(p, p.node).distinct().size() >= 2
      && traffic('users', duration('3s')).success == 1 && nodes().all(n, n.ready == 'True')
    preserve: {allow: [Deployment/web exposure scheduling, Node/node-* cordon]}
    test:
    # The scheduler also spreads Pods by default, so their placement does not show whether there is a rule.
    - expect: >-
        ownRules.exists(rule, nodes().map(n, n.object.metadata.labels[?rule.topologyKey].orValue('')).distinct().size() > 1)
        || web.containers.exists(c, c.ports.exists(p, has(p.hostPort)))
      within: 0s
      say: The Pods are apart for now. Add a rule to the Pod template that selects these Pods and keeps them on different nodes.
    - run: kubectl rollout restart deployment web && kubectl rollout status deployment web
      say: The replicas are apart, but the next rollout would hang, because its extra Pod fits on no node.
    - expect: web.pods.map(p, p.node).distinct().size() >= 2
      say: The next rollout would put all replicas on one node again.
    unless:
    - when: "!exists('Deployment', 'web') || web.replicas < 3"
      say: The shop needs Deployment web with at least 3 replicas.
    - when: web.replicas > 3 && readyPods('app=web').map(p, p.node).distinct().size() < 2
      say: More replicas do not help if they all fail together.
    - when: pods('app=web').exists(p, p.node == '')
      say: A new Pod is Pending, so the rollout cannot finish. `kubectl describe pod` says which rule no node meets.
    - when: web.rolledOut && traffic('users', duration('3s')).success == 1 && nodes().exists(n, n.ready != 'True')
      say: The shop is serving. Waiting for all nodes to be Ready.
    - when: "true"
      say: The shop does not yet have 3 up-to-date, serving replicas that can survive the next failure.
  hints:
  - goal: outages-ended
    after: 30s
    text: What do the replicas have in common? Run kubectl get pods -o wide and kubectl get nodes.
  - goal: outages-ended
    after: 2m
    cost: 1
    text: >-
      Compare the Pod template with kubectl get nodes --show-labels. Then read kubectl explain
      pod.spec.topologySpreadConstraints.
  - goal: outages-ended
    after: 4m
    cost: 3
    text: >-
      In the Pod template, replace nodeSelector with topologySpreadConstraints: [{maxSkew: 1, topologyKey:
      kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor, labelSelector:
      {matchLabels: {app: web}}}]
  debrief: |
    **Cause.** A `nodeSelector` matched only one node, so all replicas ran there, and each crash of that machine took
    down the whole shop. It came back before the Pods' 300-second toleration ran out, so they were never replaced
    elsewhere.

    **Diagnosis.**

    - `kubectl get pods -o wide` shows the same node for every replica.
    - `kubectl get events` shows `NodeNotReady`.
    - `kubectl get nodes -l pool=web` lists one node.

    **Fix.** Remove the selector or label more nodes, and add a topology spread constraint or Pod anti-affinity. The
    scheduler never moves running Pods. `ScheduleAnyway` and preferred anti-affinity give way when other nodes have no
    room; `DoNotSchedule` and required anti-affinity leave a Pod Pending instead. With `DoNotSchedule`, add
    `nodeTaintsPolicy: Honor`, or the tainted control plane node counts as a node without replicas, and no worker may
    have more than one.

    **The real incident.** Moonlight's website had intermittent outages that were traced to nodes at sustained 100%
    CPU usage. Read [Moonlight's report](https://updates.moonlightwork.com/outage-post-mortem-87370). Here the node
    selector is invented and the crash is scripted: load does not crash a simulated machine.
