title: A NetworkPolicy looks for the client in the wrong namespace
level: 2
stage: connect
symptoms: [site-down]
needs: [tenant-backend]
commit:
  message: |
    Stop relying on team labels in <<namespace>>

    The teams get new names next month.
  patch:
    NetworkPolicy/<<name>>:
      spec: {ingress: [{from: [{podSelector: {matchLabels: {app: <<client.name>>}}}], ports: [{port: <<port>>}]}]}
evidence:
- {run: kubectl logs -n <<client.namespace>> -l app=<<client.name>> --tail=5, shows: deadline exceeded}
- {run: git -C ~/<<product>> log -p -- <<namespace>>/<<name>>-networkpolicy.yaml, shows: "team: front"}
fix:
  patch:
    NetworkPolicy/<<name>>:
      spec:
        ingress:
        - from:
          - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: <<client.namespace>>}}
            podSelector: {matchLabels: {app: <<client.name>>}}
          ports: [{port: <<port>>}]
allow: [NetworkPolicy/<<name>> spec deleted]
test:
- run: kubectl label namespace <<client.namespace>> team=renamed --overwrite
  wait: 3s
  expect: reaches('app=<<client.name>>', '<<name>>.<<namespace>>:80', '<<client.namespace>>')
  say: Users are served again, but only until the teams get their new names. The policy of <<name>> must not rely on the label `team`.
- run: kubectl delete networkpolicies --all -n <<client.namespace>>
- pod: {namespace: <<client.namespace>>, labels: {app: other}}
  expect: "!reaches('new', '<<name>>.<<namespace>>:80')"
  say: The policy of <<name>> now admits every Pod of <<client.namespace>>. Only <<client.name>> may call it.
why: NetworkPolic
hints:
- Connections from <<client.name>> to <<name>> time out. Read the NetworkPolicies of both namespaces.
- A `podSelector` alone means Pods of the policy's own namespace. Add a `namespaceSelector` for `kubernetes.io/metadata.name` to the same entry.
explanation: >-
  The policy admitted `app=<<client.name>>` with a `podSelector` alone, which selects only in the policy's own namespace.
  Both selectors in one entry mean "these Pods in those namespaces". As two entries they would admit too much. The egress
  rule of `<<client.name>>` also uses a team label, and needs the same change before the teams are renamed.
culprits:
- {type: commit, subject: Stop relying on team labels in}
change: A commit removed the namespaceSelector from the NetworkPolicy of <<name>>
prevention: >-
  Select a client's namespace by the label `kubernetes.io/metadata.name`, which Kubernetes sets itself. Test each
  allowed connection in staging before a policy changes.
lesson: network-policy
docs: https://kubernetes.io/docs/concepts/services-networking/network-policies/#behavior-of-to-and-from-selectors
