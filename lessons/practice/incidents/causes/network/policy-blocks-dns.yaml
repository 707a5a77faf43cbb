title: A NetworkPolicy blocks DNS queries
level: 2
stage: connect
symptoms: [site-down]
needs: [tenant-client]
inject: |
  kubectl patch networkpolicy platform-services -n <<namespace>> --type=json -p '[{"op": "remove", "path": "/spec/egress/0/ports/0"}]'
evidence:
- {run: kubectl logs -n <<namespace>> -l app=<<name>> --tail=5, shows: Resolving timed out}
- {run: kubectl describe networkpolicy platform-services -n <<namespace>>, shows: 53/TCP}
repair: |
  kubectl patch networkpolicy platform-services -n <<namespace>> --type=json -p '[{"op": "add", "path": "/spec/egress/0/ports/-", "value": {"port": 53, "protocol": "UDP"}}]'
allow: [NetworkPolicy/platform-services spec deleted, NetworkPolicy/default-deny|<<name>> spec:egress]
let:
  egress: objects('NetworkPolicy', '', '<<namespace>>').map(p, p.spec.?egress.orValue([])).flatten()
  beyondDns: egress.filter(rule, !has(rule.ports) || rule.ports.exists(p, !(string(p.?port.orValue('')) in ['53', 'dns', 'dns-tcp'])))
  staysInCluster: egress.all(rule, has(rule.to) && rule.to.all(peer, !has(peer.ipBlock) || peer.ipBlock.cidr.startsWith('10.')))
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
shortcuts:
- kubectl delete networkpolicies --all -n <<namespace>>
why: polic[^]*DNS|DNS[^]*polic
hints:
- <<name>> cannot resolve names, although CoreDNS is healthy. What may its Pods send?
- DNS uses UDP first. Allow port 53 over UDP in the policy `platform-services`.
explanation: >-
  The namespace denies all egress by default, and its rule for DNS allowed port 53 only over TCP. Resolvers send their
  queries over UDP, so every lookup timed out.
lesson: network-policy
docs: https://kubernetes.io/docs/concepts/services-networking/network-policies/#default-deny-all-egress-traffic
