title: The Pod requests more than any node has
level: 1
stage: schedule
symptoms: [release-stuck, site-down]
needs: [server]
variables:
  request: [25, 50, 100]
release:
  container: {resources: {requests: {cpu: "<<request>>"}}}
evidence:
- {run: kubectl get pods -n <<namespace>>, shows: Pending}
- {run: kubectl describe pods -n <<namespace>> -l app=<<name>> --show-events, shows: Insufficient cpu}
repair: kubectl set resources deployment/<<name>> -n <<namespace>> -c <<name>> --requests=cpu=<<request>>m
allow: [<<kind>>/<<name>> requests:cpu:lowered]
let:
  podSpec: workload('<<kind>>', '<<name>>', '<<namespace>>').podSpec
keep:
- expect: ([podSpec] + podSpec.containers).exists(each, amount(each.?resources.?requests.?cpu.orValue('0')) >= 0.01)
  say: <<name>> must still request CPU, at least 10m, or the scheduler reserves too little for it.
- expect: ([podSpec] + podSpec.containers).all(each, amount(each.?resources.?requests.?cpu.orValue('0')) <= 0.5)
  say: <<name>> still reserves far more CPU than it uses. It needs at most 500m.
why: cpu|CPU
hints:
- The new Pods of <<name>> have no node. Read the scheduler's event in `kubectl describe pod`.
- Look at the unit of the CPU request.
explanation: >-
  The release requests `cpu: <<request>>`, which is <<request>> whole cores, where `<<request>>m` was meant. The scheduler
  places Pods by their requests, and no node has that many.
lesson: who-lands-where
docs: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#meaning-of-cpu
