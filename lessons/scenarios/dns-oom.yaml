apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: dns-oom}
spec:
  title: The shop fails under a rush, but its Pods are idle
  description: >-
    Traffic to http://web is about to quadruple. The shop's Pods have capacity to spare, yet requests will start to
    fail. Find out why, and keep the shop serving the full load for a minute. Change only what is needed, and give up no
    safeguard, setting or data for it.
  minutes: 10
  difficulty: 3
  knowledge: Commands
  cluster: {profile: 4, nodes: 2}
  params:
    limit: {pick: "[96, 100, 104]"}
  manifests: [dns-oom-app.yaml]
  traffic: [{name: users, to: svc/web, rps: 1}]
  timeline:
  - name: size-dns
    at: 0s
    reveal: OnGoal
    do:
      kubectl: >-
        patch deployment coredns -n kube-system -p
        '{"spec": {"template": {"spec": {"containers": [{"name": "coredns",
        "env": [{"name": "ORRERY_QUERY_WEIGHT", "value": "200"}],
        "resources": {"limits": {"memory": "{{ limit }}Mi"} } } ] } } } }'
  - name: rush
    at: 15s
    do: {traffic: {name: users, rps: 4}}
  - name: alert
    when: traffic('users').failed > 3
    do: {say: "Alert: requests to the shop are failing."}
  let:
    web: deployment('web')
  goals:
  - name: service-restored
    since: rush
    within: 15m
    stable: 60s
    points: 10
    expect: >-
      pods('k8s-app=kube-dns', 'kube-system').all(p, p.ready || p.terminating)
      && endpoints('kube-dns', 'kube-system').ready > 0 && web.ready >= 2
      && traffic('users', duration('2s')).success == 1
      && env('k8s-app=kube-dns', 'kube-system').ORRERY_QUERY_WEIGHT == '200'
    preserve: {allow: [Deployment/web env:CALLS settings:dnsPolicy, ConfigMap/coredns data]}
    test:
    - survives: NewPods
      expect: >-
        traffic('users', duration('2s')).success == 1 && pods('k8s-app=kube-dns', 'kube-system').all(p, p.restarts == 0)
      stable: 45s
      say: The present Pods carry the load, but the shop would fail again once they are replaced.
    - expect: "['/products', '/prices', '/stock'].all(path, logs('app=api').contains('\\n' + path + ' '))"
      say: A page needs its products, prices and stock. web must keep making all three calls to api.
    - pod: {}
      expect: "['http://web', 'kube-dns.kube-system:53', 'example.com:80'].all(target, reaches('new', target))"
      stable: 5s
      say: The shop answers, but a new Pod cannot resolve its name, one in another namespace or one outside the cluster.
    - run: |
        kubectl delete service api && kubectl expose deployment api --port=80 --target-port=8080 &&
          kubectl delete pods -l app=web --now
      expect: reaches('app=web', 'http://localhost:8080')
      within: 1m
      say: The shop has the present address of api written into it, and fails once that changes.
    unless:
    - when: "!exists('Deployment', 'web') || web.replicas < 2"
      say: The shop needs Deployment web with at least 2 replicas.
    - when: >-
        !deployment('coredns', 'kube-system').containers[0].?env.orValue([]).exists(e, e.name == 'ORRERY_QUERY_WEIGHT'
        && e.value == '200')
      say: ORRERY_QUERY_WEIGHT stands for the real volume of traffic. Set it back to 200.
    - when: web.replicas > 2 && !pods('k8s-app=kube-dns', 'kube-system').all(p, p.ready)
      say: More replicas of web do not help. They were not short of capacity, and they all depend on the same thing.
    - when: >-
        'kubectl.kubernetes.io/restartedAt' in
        get('Deployment', 'coredns', 'kube-system').spec.template.metadata.?annotations.orValue({})
        && pods('k8s-app=kube-dns', 'kube-system').exists(p, p.restarts > 0 && !p.ready)
      say: The new DNS Pods ended like the old ones. Look at their last state.
    - when: "true"
      say: The shop has not yet served the rush for a minute without interruption.
  hints:
  - goal: service-restored
    after: 45s
    text: Send a request yourself with kubectl exec deployment/web -- curl -sS http://api. Then look at all namespaces.
  - goal: service-restored
    after: 2m
    cost: 1
    text: Run kubectl describe pods -n kube-system -l k8s-app=kube-dns, and compare Last State with Limits.
  - goal: service-restored
    after: 4m
    cost: 3
    text: Run kubectl set resources deployment/coredns -n kube-system --limits=memory=512Mi.
  debrief: |
    **Cause.** CoreDNS had a memory limit that fitted normal traffic. The rush multiplied its queries, and the kernel
    killed it for exceeding the limit. When one replica was killed, the other got all the queries and followed.

    Each page cost `web` 12 queries instead of 3. A Pod's resolver has the option `ndots:5`: it tries a name with fewer
    than five dots with each of three search domains first, even `api.default.svc.cluster.local`. Real resolvers
    usually ask for both A and AAAA records, which doubles both numbers; the report below counts ten queries per lookup.

    **Diagnosis.**

    - `kubectl exec deployment/web -- curl -sS http://api` cannot resolve the host.
    - `kubectl describe pods -n kube-system -l k8s-app=kube-dns` shows `OOMKilled` and exit code 137.
    - `kubectl exec deployment/web -- cat /etc/resolv.conf` shows the search domains and `ndots:5`.

    **Fix.** Raise the limit with `kubectl set resources`, or run more replicas. Then reduce the load: end full names
    with a dot, or lower `ndots` in the Pod's `dnsConfig`.

    **The real incident.** In January 2019, client retries and `ndots:5` pushed CoreDNS over its limit of 100Mi, and
    pages of Zalando's store failed for over an hour. Read [Zalando's
    report](https://github.com/zalando-incubator/kubernetes-on-aws/blob/dev/docs/postmortems/jan-2019-dns-outage.md).
    Here the rush is scripted, the memory per query is invented, and each query counts as 200 through
    `ORRERY_QUERY_WEIGHT`, a variable that the real CoreDNS does not have.
