title: A rollout needs an extra Pod, and no node has room for it
level: 3
symptoms: [release-stuck]
needs: [server, standard, entrance]
prepare: |
  kubectl set resources deployment/<<name>> -n <<namespace>> -c <<name>> --requests=cpu=2
  kubectl rollout status deployment/<<name>> -n <<namespace>>
release:
  container: {resources: {requests: {cpu: "2"}}}
evidence:
- {run: kubectl describe pods -n <<namespace>> -l app=<<name>> --show-events, shows: Insufficient cpu}
- {run: kubectl describe deployment/<<name>> -n <<namespace>>, shows: 0 max unavailable}
repair: |
  kubectl patch deployment/<<name>> -n <<namespace>> -p 'spec: {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}}'
allow: [<<kind>>/<<name>> requests:cpu:lowered]
let:
  podSpec: workload('<<kind>>', '<<name>>', '<<namespace>>').podSpec
keep:
- expect: ([podSpec] + podSpec.containers).exists(each, amount(each.?resources.?requests.?cpu.orValue('0')) >= 0.01)
  say: <<name>> must still request CPU, at least 10m, or the scheduler reserves too little for it.
test:
- run: kubectl rollout restart <<resource>> -n <<namespace>>
  expect: workload('<<kind>>', '<<name>>', '<<namespace>>').ready * 2 >= <<replicas>>
  within: 0s
  stable: 5s
  say: A release now stops most Pods of <<name>> at once. At least half must stay ready.
why: cpu|CPU
hints:
- The new Pod of <<name>> has no node, although it requests no more than the old ones. Read the Deployment's strategy.
- Let the rollout remove an old Pod first, with `maxUnavailable`, or lower the request to what `kubectl top` shows is needed.
explanation: >-
  Each node has room for one Pod of `<<name>>`, and there are three of each. With `maxUnavailable: 0`, a rollout must add
  a Pod before it removes one, so the tight fit showed only at the next release.
lesson: rollouts
docs: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-update-deployment
