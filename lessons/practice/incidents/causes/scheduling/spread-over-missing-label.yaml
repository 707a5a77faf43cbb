title: A spread constraint names a label that the nodes lack
level: 1
stage: schedule
symptoms: [release-stuck, site-down]
needs: [server]
variables:
  key: [failure-domain.beta.kubernetes.io/zone, topology.kubernetes.io/rack, kubernetes.io/host]
release:
  pod:
    topologySpreadConstraints:
    - {maxSkew: 1, topologyKey: <<key>>, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: <<name>>}}}
evidence:
- {run: kubectl describe pods -n <<namespace>> -l app=<<name>> --show-events, shows: missing required label}
repair: >-
  kubectl patch deployment/<<name>> -n <<namespace>> --type=json -p
  '[{"op": "replace", "path": "/spec/template/spec/topologySpreadConstraints/0/topologyKey", "value": "topology.kubernetes.io/zone"}]'
allow: [<<kind>>/<<name>> scheduling:relaxed]
keep:
- expect: >-
    workload('Deployment', '<<name>>', '<<namespace>>').object.spec.template.spec.?topologySpreadConstraints.orValue([]).all(c,
    nodes().all(n, c.topologyKey in n.object.metadata.labels))
  say: The spread constraint names a label that the nodes do not have, so it spreads nothing.
- expect: >-
    workload('Deployment', '<<name>>', '<<namespace>>').object.spec.template.spec.?topologySpreadConstraints.orValue([]).all(c,
    c.topologyKey == 'topology.kubernetes.io/zone'
    || nodes().exists(n, n.object.metadata.labels[c.topologyKey] != nodes()[0].object.metadata.labels[c.topologyKey]))
  say: All nodes have the same value for the spread constraint's label, so it spreads nothing.
test:
- expect: >-
    [workload('<<kind>>', '<<name>>', '<<namespace>>').object.spec.template].all(t, t.spec.?topologySpreadConstraints.orValue([]).exists(c,
    c.maxSkew <= 2 && has(c.labelSelector) && selects(c.labelSelector, t.metadata.labels)))
  within: 0s
  say: The spread constraint must still count the Pods of <<name>>, with a `maxSkew` of 1 or 2.
why: spread
hints:
- The new Pods of <<name>> have no node. Read the scheduler's event in `kubectl describe pod`.
- Compare the constraint's `topologyKey` with `kubectl get nodes --show-labels`.
explanation: >-
  The release spreads its Pods over `<<key>>`, a label that no node has. With `DoNotSchedule`, the scheduler rules out
  every node that lacks the topology key.
lesson: zones
docs: https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/
