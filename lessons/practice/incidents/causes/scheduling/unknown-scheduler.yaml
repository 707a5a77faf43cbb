title: The Pod names a scheduler that does not run
level: 1
stage: schedule
symptoms: [release-stuck, site-down]
needs: [server]
variables:
  scheduler: [bin-packing, volcano, default]
release:
  pod: {schedulerName: <<scheduler>>}
evidence:
- {run: kubectl get pods -n <<namespace>>, shows: Pending}
- {run: kubectl get deployment/<<name>> -n <<namespace>> -o yaml, shows: "schedulerName: <<scheduler>>\n"}
repair: |
  kubectl patch deployment/<<name>> -n <<namespace>> -p 'spec: {template: {spec: {schedulerName: default-scheduler}}}'
test:
- run: kubectl create deployment orrery-new --image=nginx:1.27
  expect: deployment('orrery-new').pods.exists(p, p.node != '')
  within: 30s
  say: Pods that name no scheduler no longer get a node.
why: scheduler[^]*<<scheduler>>
hints:
- The new Pods of <<name>> are Pending without any event, so no scheduler has looked at them. Read their YAML.
- Set `schedulerName` to `default-scheduler`, or remove it.
explanation: >-
  The release names the scheduler `<<scheduler>>`, and this cluster has only `default-scheduler`. A scheduler ignores the
  Pods of others, so not even a FailedScheduling event appeared.
lesson: who-lands-where
docs: https://kubernetes.io/docs/tasks/extend-kubernetes/configure-multiple-schedulers/
