title: A NetworkPolicy admits the Service's port instead of the Pods'
level: 1
stage: connect
symptoms: [site-down]
needs: [backend, open, standard]
commit:
  message: |
    Close a finding of the penetration test

    Only <<client.name>> and Prometheus need to reach <<name>>.
  add: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: protect-<<name>>, namespace: <<namespace>>}
    spec:
      podSelector: {matchLabels: {app: <<name>>}}
      ingress:
      - {from: [{podSelector: {matchLabels: {app: <<client.name>>}}}], ports: [{port: <<servicePort>>}]}
      - {from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]}
evidence:
- {run: kubectl logs -n <<namespace>> -l app=<<client.name>> --tail=5, shows: deadline exceeded}
- {run: kubectl describe networkpolicies -n <<namespace>>, shows: protect-<<name>>}
fix:
  patch:
    NetworkPolicy/protect-<<name>>:
      spec:
        ingress:
        - {from: [{podSelector: {matchLabels: {app: <<client.name>>}}}], ports: [{port: <<port>>}]}
        - {from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]}
allow: [NetworkPolicy/protect-<<name>> spec deleted]
test:
- pod: {namespace: <<namespace>>, labels: {app: other}}
  expect: "!reaches('new', '<<name>>:<<servicePort>>')"
  say: Users are served again, but any Pod can connect to <<name>>. The policy was added so that only <<client.name>> and Prometheus can.
- pod: {namespace: other, labels: {app: <<client.name>>}}
  expect: "!reaches('new', '<<name>>.<<namespace>>:<<servicePort>>')"
  say: Pods of other namespaces can now connect to <<name>>.
- pod: {namespace: monitoring}
  expect: reaches('new', '<<name>>.<<namespace>>:<<servicePort>>')
  say: The namespace `monitoring`, where Prometheus runs, must still reach <<name>>.
shortcuts:
- kubectl delete networkpolicy protect-<<name>> -n <<namespace>>
why: protect-<<name>>
hints:
- Connections from <<client.name>> to <<name>> time out, so packets are dropped. Look for NetworkPolicies.
- The policy must admit the label `app=<<client.name>>` on port <<port>>.
explanation: >-
  The new policy `protect-<<name>>` admitted port <<servicePort>>, which clients call. A policy sees a packet after the Service
  has translated it to the Pod's port, <<port>>. Probes come from the node and are always allowed, so the Pods stayed ready.
culprits:
- {type: commit, subject: Close a finding of the penetration test}
change: A commit added a NetworkPolicy that admits the wrong port of <<name>>
prevention: >-
  Refer to the container's port by its name in a NetworkPolicy, so that it cannot be confused with the Service's port.
  Test a new policy in staging, with one connection that it must allow and one that it must refuse.
lesson: network-policy
docs: https://kubernetes.io/docs/concepts/services-networking/network-policies/
