title: A Pod ignores its NetworkPolicy
competencies: [S1.1, S3.3, C2.9, C3.8]
track: security
minutes: 5
variables:
  port: [5000, 7000, 8080]
  flaw:
  - {label: none, hostNetwork: true, repair: "spec: {hostNetwork: false}"}
  - {label: None, hostNetwork: false, repair: "metadata: {labels: {egress: none}}"}
deployments:
- {name: store, service: <<port>>, env: {PORT: "<<port>>"}}
- {name: <<app>>, script: exec sleep 86400, pod: {terminationGracePeriodSeconds: 1, hostNetwork: <<flaw.hostNetwork>>}}
setup: "kubectl patch deployment <<app>> -p 'spec: {template: {metadata: {labels: {egress: <<flaw.label>>}}}}' && kubectl rollout status deployment <<app>>"
manifest: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: no-egress}
  spec: {podSelector: {matchLabels: {egress: none}}, policyTypes: [Egress]}
text: The NetworkPolicy `no-egress` should keep the Pods of `<<app>>` from connecting to anything, yet they reach the address of the Service `store`. Make the policy take effect, without changing it.
docs: [https://kubernetes.io/docs/concepts/services-networking/network-policies/#networkpolicy-and-hostnetwork-pods]
unchanged: [NetworkPolicy/no-egress]
guard:
- expect: <<workload>>.rolledOut && <<workload>>.ready >= 1
  say: The rollout has not finished.
- expect: <<workload>>.pods.all(p, p.object.metadata.labels.egress == 'none' && !p.object.spec.?hostNetwork.orValue(false))
  say: "The policy does not apply to the Pods: compare their labels with its selector, and check whose network they use."
- expect: >-
    [get('Service', 'store', '<<ns>>').spec.clusterIP, '198.51.100.10'].all(a, !reaches('app=<<app>>', a + ':80', '<<ns>>'))
  say: The Pods can still connect.
checks:
- text: The Pod runs under the policy and can connect to nothing. Other Pods still reach the store.
  test:
  - {pod: {namespace: <<ns>>}, expect: "reaches('new', 'http://store')", say: Other Pods cannot reach the store.}
  - {expect: "reaches('app=store', '198.51.100.10:80', '<<ns>>')", say: The policy now applies to the store too.}
hint: Compare the policy's selector with `kubectl get pods --show-labels -o wide`. Look at the Pod's IP address too.
explanation: A policy applies only to Pods whose labels match its selector exactly. With `hostNetwork`, a Pod uses its node's network namespace. Most network plugins treat its packets as the node's, to which no policy applies.
solution: "kubectl patch deployment <<app>> -p 'spec: {template: {<<flaw.repair>>}}'"
wrong:
- {why: Restarts the Pod, run: kubectl rollout restart deployment <<app>>}
- why: Also cuts off the store
  run: |
    for d in <<app>> store; do kubectl patch deployment $d -p 'spec: {template: {metadata: {labels: {egress: none}}, spec: {hostNetwork: null}}}'; kubectl rollout status deployment $d; done
right:
- why: Corrects both settings, and removes the field
  run: |
    kubectl patch deployment <<app>> -p 'spec: {template: {metadata: {labels: {egress: none}}, spec: {hostNetwork: null}}}'
- why: Two replicas
  run: |
    kubectl patch deployment <<app>> -p 'spec: {replicas: 2, template: {metadata: {labels: {egress: none}}, spec: {hostNetwork: null}}}'; kubectl rollout status deployment <<app>>
