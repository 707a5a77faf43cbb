title: A NetworkPolicy blocks DNS queries
level: 2
stage: connect
symptoms: [site-down]
needs: [tenant-client]
commit:
  message: |
    Narrow the access of <<namespace>> to kube-system

    The audit asks that each rule names the Pods that it is for.
  patch:
    NetworkPolicy/platform-services:
      spec:
        egress:
        - to:
          - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
            podSelector: {matchLabels: {k8s-app: kube-dns}}
          ports: [{port: 53}]
evidence:
- {run: git -C ~/<<product>> log -p -- <<namespace>>/platform-services-networkpolicy.yaml, shows: "protocol: UDP"}
- {run: kubectl describe networkpolicy platform-services -n <<namespace>>, shows: 53/TCP}
fix:
  patch:
    NetworkPolicy/platform-services:
      spec:
        egress:
        - to:
          - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
            podSelector: {matchLabels: {k8s-app: kube-dns}}
          ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
allow: [NetworkPolicy/platform-services spec deleted, NetworkPolicy/default-deny|<<name>> spec:egress]
let:
  egress: objects('NetworkPolicy', '', '<<namespace>>').map(p, p.spec.?egress.orValue([])).flatten()
  beyondDns: egress.filter(rule, !has(rule.ports) || rule.ports.exists(p, !(string(p.?port.orValue('')) in ['53', 'dns', 'dns-tcp'])))
  staysInCluster: egress.all(rule, has(rule.to) && rule.to.all(peer, !has(peer.ipBlock) || peer.ipBlock.cidr.startsWith('10.')))
keep:
- expect: egress.all(rule, rule in beyondDns || has(rule.to) && rule.to.all(peer, has(peer.podSelector)))
  say: Users are served again, but the audit still asks that the rule for DNS names the Pods that it is for.
test:
- run: kubectl rollout restart deployment/coredns -n kube-system && kubectl rollout status deployment/coredns -n kube-system && sleep 10
- pod: {namespace: <<namespace>>, labels: {app: other}}
  run: nslookup kubernetes.default.svc.cluster.local
  say: Every Pod of <<namespace>> must be able to resolve names, also after the Pods of CoreDNS are replaced.
- expect: reaches('new', '10.96.0.10:53')
  say: DNS also needs TCP, for answers that are too long for UDP.
- expect: >-
    staysInCluster
    && beyondDns.all(rule, rule.to.all(peer, peer.?namespaceSelector.orValue({}) == {'matchLabels': {'team': 'back'}}
    || has(peer.podSelector) && selects(peer.podSelector, {'k8s-app': 'kube-dns'}) && !selects(peer.podSelector, {})))
  within: 0s
  say: The policy now allows more than DNS inside the cluster. Limit both the ports and the destinations.
why: polic[^]*DNS|DNS[^]*polic
hints:
- The calls of <<name>> time out and never arrive. Can its Pods resolve a name? Read what changed in their NetworkPolicies.
- A port without a `protocol` means TCP. Keep the new `podSelector` in `platform-services`, and allow port 53 over UDP too.
explanation: >-
  The namespace denies all egress by default. Its rewritten rule for DNS named port 53 without a protocol, which means TCP.
  Resolvers send their queries over UDP, so every lookup timed out.
culprits:
- {type: commit, subject: Narrow the access of}
change: A commit rewrote the egress rule for DNS without UDP
prevention: >-
  Allow port 53 over both UDP and TCP in every namespace that denies egress. After each change of a policy, test a
  lookup from a Pod that it selects.
lesson: network-policy
docs: https://kubernetes.io/docs/concepts/services-networking/network-policies/#default-deny-all-egress-traffic
