title: A spread constraint names a label that the nodes lack
level: 1
stage: schedule
symptoms: [release-stuck, site-down]
needs: [server]
variables:
  key: [failure-domain.beta.kubernetes.io/zone, topology.kubernetes.io/rack, topology.kubernetes.io/zones]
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
why: spread
hints:
- The new Pods of <<name>> have no node. Read the scheduler's event in `kubectl describe pod`.
- Compare the constraint's `topologyKey` with `kubectl get nodes --show-labels`.
explanation: >-
  The release spreads its Pods over `<<key>>`, a label that no node has. With `DoNotSchedule`, the scheduler rules out
  every node that lacks the topology key. To spread over `kubernetes.io/hostname` instead, add `nodeTaintsPolicy: Honor`,
  or the tainted control plane node counts as an empty domain.
lesson: zones
docs: https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/
