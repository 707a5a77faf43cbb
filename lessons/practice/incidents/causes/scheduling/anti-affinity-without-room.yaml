title: Required anti-affinity leaves no node for another Pod
level: 1
stage: schedule
alone: true
symptoms: [release-stuck]
needs: [server, entrance]
release:
  pod:
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
        - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: <<name>>}}}
evidence:
- {run: kubectl describe pods -n <<namespace>> -l app=<<name>> --show-events, shows: anti-affinity rules}
repair: |
  kubectl patch deployment/<<name>> -n <<namespace>> -p 'spec: {template: {spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: null, preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: <<name>>}}}}]}}}}}'
allow: [Deployment/<<name>> scheduling:relaxed]
test:
- run: kubectl rollout restart <<resource>> -n <<namespace>>
  expect: workload('<<kind>>', '<<name>>', '<<namespace>>').ready * 2 >= <<replicas>>
  within: 0s
  stable: 5s
  say: A release now stops most Pods of <<name>> at once. At least half must stay ready.
why: anti-affinity
hints:
- The new Pod of <<name>> has no node. Read the scheduler's event in `kubectl describe pod`.
- Each node already runs a Pod of <<name>>, and a rollout adds one first. Make the anti-affinity preferred.
explanation: >-
  The release forbids two Pods of `<<name>>` on one node. All three nodes had one, and the rollout may not remove a Pod
  before its replacement is ready, so there was no room for it.
lesson: zones
docs: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#inter-pod-affinity-and-anti-affinity
