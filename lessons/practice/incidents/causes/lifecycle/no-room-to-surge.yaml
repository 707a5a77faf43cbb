title: No node has enough unreserved CPU for a rollout's extra Pod
level: 3
symptoms: [release-stuck]
needs: [server, standard, entrance]
earlier:
  message: Reserve capacity for the peaks of <<name>>
  container: {resources: {requests: {cpu: 1500m}}}
note: "Security team: intrusion detection now covers production too."
inject: |
  kubectl create -f - <<'END'
  apiVersion: apps/v1
  kind: DaemonSet
  metadata: {name: node-sensor, namespace: kube-system}
  spec:
    selector: {matchLabels: {app: node-sensor}}
    template:
      metadata: {labels: {app: node-sensor}}
      spec: {containers: [{name: sensor, image: "orrery.dev/server:1", resources: {requests: {cpu: "1"}}}]}
  END
evidence:
- {run: kubectl describe pods -n <<namespace>> -l app=<<name>> --show-events, shows: Insufficient cpu}
- {run: kubectl describe node <<node>>, shows: node-sensor}
- {run: kubectl describe deployment/<<name>> -n <<namespace>>, shows: 0 max unavailable}
fix:
  spec: {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}}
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
shortcuts:
- kubectl delete daemonset node-sensor -n kube-system
why: cpu|CPU
hints:
- The new Pod of <<name>> has no node, although it requests no more than the old ones. What else takes room on the nodes, and what does the Deployment's strategy need?
- Let the rollout remove an old Pod first, with `maxUnavailable`, or lower the request to what `kubectl top` shows is needed.
explanation: >-
  The new DaemonSet `node-sensor` reserves a core on each node, which leaves room for only one Pod of `<<name>>` there. With
  `maxUnavailable: 0`, a rollout must add a Pod before it removes one, so that showed only at the next release.
culprits:
- {type: object, key: daemonsets/kube-system/node-sensor}
- {type: commit, subject: Reserve capacity for the peaks of <<name>>}
- {type: object, key: deployments/<<namespace>>/<<name>>}
question: cause
change: The security team added a DaemonSet that reserves a core on each node
prevention: >-
  Keep enough unreserved capacity for the largest Pod's surge, and check that again before you add a DaemonSet. Where
  there is none, let the rollout remove a Pod first with `maxUnavailable: 1`.
lesson: rollouts
docs: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-update-deployment
