title: The node selector matches no node
level: 1
stage: schedule
symptoms: [release-stuck, site-down]
needs: [server]
variables:
  label:
  - {key: disktype, right: ssd, wrong: SSD}
  - {key: pool, right: general, wrong: generic}
  - {key: tier, right: apps, wrong: app}
inject: kubectl label nodes node-1 node-2 node-3 <<label.key>>=<<label.right>>
release:
  pod: {nodeSelector: {<<label.key>>: <<label.wrong>>}}
evidence:
- {run: kubectl describe pods -n <<namespace>> -l app=<<name>> --show-events, shows: didn't match Pod's node affinity/selector}
- {run: kubectl get nodes --show-labels, shows: <<label.key>>=<<label.right>>}
repair: |
  kubectl patch deployment/<<name>> -n <<namespace>> -p 'spec: {template: {spec: {nodeSelector: {<<label.key>>: <<label.right>>}}}}'
allow: [Node/* labels:<<label.key>>]
test:
- expect: nodes().all(n, n.object.metadata.labels['<<label.key>>'] == nodes()[0].object.metadata.labels['<<label.key>>'])
  within: 0s
  say: The workers are alike, but now differ in the label `<<label.key>>`, so the Pods can use only some of them.
why: selector
hints:
- The new Pods of <<name>> have no node. Read the scheduler's event in `kubectl describe pod`.
- Compare the Pod's `nodeSelector` with `kubectl get nodes --show-labels`.
explanation: >-
  The release selects nodes with `<<label.key>>=<<label.wrong>>`, but they are labelled `<<label.key>>=<<label.right>>`.
  A label must match exactly.
lesson: who-lands-where
docs: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#nodeselector
