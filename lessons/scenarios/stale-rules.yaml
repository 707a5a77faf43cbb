apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: stale-rules}
spec:
  title: One request in three returns 502
  description: >-
    The web Pods fetch the catalog from Service api. Since a routine restart of api, about a third of all requests
    return 502, although every Pod is ready. Make all requests succeed, and keep all 3 nodes in service. Change only
    what is needed, and give up no safeguard, setting or data for it.
  minutes: 12
  difficulty: 3
  knowledge: Commands
  cluster: {profile: 4, nodes: 3}
  params:
    victim: {pick: "pods('app=web').map(p, p.node)"}
  manifests: [storefront-api.yaml]
  traffic: [{name: users, to: svc/web, rps: 2}]
  timeline:
  - name: freeze-kube-proxy
    at: 1s
    reveal: OnGoal
    fault: {kind: StaleProxyRules, target: {names: ["{{ victim }}"]}}
  - name: restart-api
    at: 2s
    reveal: Always
    do:
      kubectl: delete pods -l app=api
  - name: alert
    when: traffic('users').failed > 3
    do: {say: "Alert: requests to the shop are failing."}
  let:
    web: deployment('web')
    api: deployment('api')
  goals:
  - name: service-restored
    within: 20m
    stable: 15s
    points: 7
    expect: >-
      web.ready >= 3 && api.ready >= 3 && nodes().size() >= 3 && nodes().all(n, n.ready == 'True' && !n.unschedulable
      && n.taints.size() == 0) && traffic('users', duration('3s')).success == 1
      && http('app=web', 'http://web').body.contains('catalog') && !('FALLBACK' in env('app=web'))
    preserve: {allow: [DaemonSet/kube-proxy command]}
    test:
    - run: kubectl delete pods -l app=api
      expect: api.ready >= 3
      within: 1m
    - pod: {node: "{{ victim }}"}
      expect: reaches('new', get('Service', 'api').spec.clusterIP)
      stable: 5s
      say: The shop answers for now, but Pods on one node would lose Service api at its next restart.
    - run: kubectl delete service api
      expect: "!reaches('app=web', 'http://localhost:8080')"
      within: 1m
      say: The shop answers even without Service api. The web Pods must fetch the catalog from it.
    unless:
    - when: nodes().exists(n, n.ready == 'True' && !n.unschedulable && n.taints.size() > 0)
      say: A taint keeps Pods off a node without repairing it. All 3 nodes must accept Pods.
    - when: api.replicas < 3
      say: Keep the 3 replicas of api.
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
        get('Deployment', 'api').spec.template.metadata.?annotations.orValue({})
      say: Another restart of api did not help. Find out which callers fail to reach it.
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
    text: Do all web Pods fail? Run kubectl logs -l app=web --prefix, then kubectl get pods -o wide.
  - goal: service-restored
    after: 2m
    cost: 1
    text: >-
      Choose Open a shell from the menu of the failing Pod's machine. Compare iptables-save | grep default/api with
      the IPs of the api Pods.
  - goal: service-restored
    after: 4m
    cost: 3
    text: >-
      kube-proxy has stopped updating that node's rules. Find its Pod with kubectl get pods -n kube-system -o wide,
      delete it and wait for the replacement.
  debrief: |
    **Cause.** kube-proxy on one node stopped syncing. Its last iptables rules stayed in the kernel, so nothing failed
    until the api Pods were replaced. From then on, that node sent connections for Service `api` to Pod IPs that no
    longer existed.

    **Diagnosis.**

    - `kubectl logs -l app=web --prefix` shows 502s from one Pod only.
    - From that Pod, `curl` reaches an api Pod's IP on port 8080, but not the Service.
    - On its node, `iptables-save | grep default/api` disagrees with `kubectl get endpointslices`.

    **Fix.** Restart kube-proxy on that node, for example by deleting its Pod. A Service IP is translated on the
    caller's node, so group errors by where they come from.

    **The real incident.** This drill is modeled on a kube-proxy failure during a Kubernetes upgrade at CircleCI. Read
    [CircleCI's report](https://status.circleci.com/incidents/dcqb3fykhgvg). The upgrade is not simulated: the drill
    freezes one kube-proxy process instead.
