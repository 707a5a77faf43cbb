apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: no-names}
spec:
  title: Healthy Pods, but no requests arrive
  description: >-
    All Pods of the shop are ready, and Service web lists them as endpoints. Yet requests start to fail before they even
    open a connection. Restore service within 5 minutes, and keep all 6 replicas of the shop. Change only what is
    needed, and give up no safeguard, setting or data for it.
  minutes: 5
  difficulty: 1
  knowledge: Commands
  seed: 3
  cluster: {profile: 4, zones: 3, nodesPerZone: 1}
  manifests: [shop.yaml]
  traffic: [{name: users, to: svc/web, rps: 5}]
  timeline:
  - name: tidy-up
    at: 10s
    do: {kubectl: scale deployment/coredns -n kube-system --replicas=0}
    reveal: OnGoal
  - name: complaint
    when: traffic('users').failed > 5
    do: {say: "Users cannot reach the shop: {{ traffic('users').failed }} requests have failed."}
  goals:
  - name: service-restored
    since: tidy-up
    within: 5m
    stable: 10s
    expect: endpoints('kube-dns', 'kube-system').ready >= 1
    points: 6
    preserve: {allow: [Deployment/coredns replicas, ConfigMap/coredns data]}
    test:
    - survives: NewPods
    - pod: {}
      expect: "['http://web', 'kube-dns.kube-system:53', 'example.com:80'].all(target, reaches('new', target))"
      stable: 10s
      say: Service kube-dns has endpoints, but a new Pod still cannot resolve names and reach the shop.
    unless:
    - when: >-
        'kubectl.kubernetes.io/restartedAt' in
        get('Deployment', 'web').spec.template.metadata.?annotations.orValue({})
      say: Restarting the shop did not help. The requests fail before they reach its Pods.
    - when: "true"
      say: Requests still fail before they connect. Try one yourself from inside a Pod.
  - name: shop-unharmed
    mode: AtEnd
    expect: deployment('web').pods.filter(p, p.ip in endpoints('web').addresses).size() >= 6
    points: 4
    preserve: {allow: [Deployment/coredns replicas, ConfigMap/coredns data]}
    test:
    - run: curl -fsS http://{{ get('Service', 'web').spec.clusterIP }}
      say: Service web has its endpoints, but the shop does not answer on port 80.
    unless:
    - when: "true"
      say: Service web has fewer than 6 ready endpoints. The shop needs all of its replicas.
  hints:
  - goal: service-restored
    after: 45s
    text: >-
      From inside a Pod, run curl with the Service's name, then with its IP. kubectl get service web shows the IP.
  - goal: service-restored
    after: 120s
    cost: 2
    text: DNS lookups fail. Check the cluster's DNS server with kubectl get deployments -n kube-system.
  debrief: |
    **Cause.** The CoreDNS Deployment was scaled to zero. Clients could no longer resolve the name `web`, although the
    Service's IP still worked. Readiness probes use the Pod's IP, so the Pods stayed ready.

    **Diagnosis.**

    - `kubectl exec deployment/web -- curl -sS web` cannot resolve the host.
    - `kubectl get endpointslices -n kube-system` shows no endpoints for `kube-dns`.
    - `kubectl get deployments -n kube-system` shows `coredns` at 0/0.

    **Fix.** Run `kubectl scale deployment/coredns -n kube-system --replicas=2`. When an IP works and its name does
    not, check DNS first.

    See [Debugging DNS resolution](https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/).
