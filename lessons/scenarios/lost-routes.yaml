apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: lost-routes}
spec:
  title: Errors everywhere, but nothing was deployed
  description: >-
    The web Pods fetch the catalog from Service api. Many requests suddenly fail, although nothing was deployed and
    every node and Pod is ready. Make all requests succeed, and keep all 3 nodes in service. Change only what is needed,
    and give up no safeguard, setting or data for it.
  minutes: 12
  difficulty: 3
  knowledge: Commands
  cluster: {profile: 4, nodes: 3}
  params:
    first: {pick: "nodes().map(n, n.name)"}
    second: {pick: "nodes().map(n, n.name).filter(name, name != first)"}
  manifests: [storefront-api.yaml]
  traffic: [{name: users, to: svc/web, rps: 2}]
  timeline:
  - name: delete-routes
    at: 1s
    reveal: OnGoal
    fault: {kind: RouteLoss, target: {names: ["{{ first }}", "{{ second }}"]}}
  - name: alert
    when: traffic('users').failed > 3
    do: {say: "Alert: requests to the shop are failing."}
  let:
    web: deployment('web')
  goals:
  - name: service-restored
    within: 20m
    stable: 10s
    points: 7
    expect: >-
      web.ready >= 3 && nodes().size() >= 3 && nodes().all(n, n.ready == 'True' && !n.unschedulable
      && n.taints.size() == 0) && traffic('users', duration('3s')).success == 1
      && http('app=web', 'http://web').body.contains('catalog') && !('FALLBACK' in env('app=web'))
    preserve: {}
    test:
    - run: |
        for node in control-plane node-1 node-2 node-3; do
          kubectl run on-$node --image=orrery.dev/server:1 -l app=route-test --overrides="{\"spec\": {\"nodeName\": \"$node\"} }"
        done
      expect: pods('app=route-test').all(a, pods('app=route-test').all(b, reaches(a.name, b.ip + ':8080')))
      within: 20s
      say: The shop answers, but Pods on some nodes still cannot reach Pods on others. The control plane node counts too.
    - run: |
        for to in {{ nodes().map(n, n.object.spec.podCIDR.replace('.0/24', '.254')).join(' ') }}; do
          for node in node-1 node-2 node-3; do ssh $node ip route get $to; done
        done
      expect: output.findAll(r'via 10\.0\.\d+\.\d\d+ |dev cni0').size() == 9
      within: 0s
      say: A route covers only a part of a node's Pod CIDR, so later Pods would not be reachable.
    - run: kubectl delete service api
      expect: traffic('users').failed > 0
      within: 1m
      say: The shop answers even without Service api. The web Pods must fetch the catalog from it.
    unless:
    - when: nodes().exists(n, n.ready == 'True' && !n.unschedulable && n.taints.size() > 0)
      say: A taint keeps Pods off a node without repairing it. All 3 nodes must accept Pods.
    - when: "!exists('Deployment', 'web') || web.replicas < 3"
      say: The shop needs Deployment web with at least 3 replicas.
    - when: endpoints('api').ready == 0
      say: The shop needs Service api, with ready Pods.
    - when: "!(nodes().size() >= 3 && nodes().all(n, n.ready == 'True' && !n.unschedulable))"
      say: Avoiding a node does not repair it. All 3 nodes must be Ready and schedulable.
    - when: web.containers[0].env.exists(e, e.name == 'FALLBACK')
      say: A fallback hides the errors, but users still get no catalog.
    - when: >-
        'kubectl.kubernetes.io/restartedAt' in
        get('DaemonSet', 'kube-proxy', 'kube-system').spec.template.metadata.?annotations.orValue({})
      say: Restarting kube-proxy did not help. Check whether requests work without a Service.
    - when: "true"
      say: Not every request can reach api yet.
  # Restarting everything also ends the fault, but only through a worse outage.
  - name: no-full-outage
    mode: Always
    points: 3
    expect: (pods('app=web') + pods('k8s-app=kube-dns', 'kube-system')).exists(p, p.ready && !p.terminating)
    unless:
    - when: "true"
      say: The whole shop and cluster DNS were down at once. Find the component that is broken, and restart only that.
  hints:
  - goal: service-restored
    after: 30s
    text: >-
      Rule out DNS and the Service. Get the IPs with kubectl get pods -o wide, and try kubectl exec WEB_POD -- curl -m
      2 API_POD_IP:8080 for several pairs.
  - goal: service-restored
    after: 2m
    cost: 1
    text: >-
      Some nodes reach only their own Pods. Choose Open a shell from each machine's menu, and compare the output of ip
      route.
  - goal: service-restored
    after: 4m
    cost: 3
    text: >-
      The network plugin, kindnet, installs those routes. Restart it with kubectl delete pods -n kube-system -l
      app=kindnet, and wait for the replacements.
  debrief: |
    **Cause.** Two nodes lost their routes to the other nodes' Pod CIDRs, and the network plugin, kindnet, did not
    restore them. Heartbeats use the node network and probes stay within a node, so everything still looked ready.

    **Diagnosis.**

    - `kubectl exec WEB_POD -- curl -m 2 API_POD_IP:8080` fails across nodes, which rules out DNS and kube-proxy as
      the cause.
    - `ip route` on an affected machine lacks the `via` routes that a healthy one has.

    **Fix.** Restart the kindnet Pods on those nodes. `ip route add POD_CIDR via NODE_IP` for each other node also
    restores traffic, but does not repair the plugin.

    **The real incident.** Datadog traced its multi-region outage of March 8, 2023 to systemd-networkd, which on
    startup flushed IP rules that it did not know about. Read [Datadog's
    report](https://www.datadoghq.com/blog/engineering/2023-03-08-deep-dive-into-platform-level-impact/). This drill
    deletes Pod routes instead of rules and freezes kindnet. The machines stay reachable, and replies to incoming
    connections still get out.
