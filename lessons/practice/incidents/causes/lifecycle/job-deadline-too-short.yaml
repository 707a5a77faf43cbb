title: The Job's deadline ends it before it can finish
level: 1
symptoms: [export-missing]
needs: [worker]
settle: 75s
prepare: |
  kubectl patch cronjob <<exporter>> -n <<namespace>> -p 'spec: {jobTemplate: {spec: {activeDeadlineSeconds: 5, template: {spec: {terminationGracePeriodSeconds: 1, containers: [{name: <<exporter>>, command: [sh, -c, "sleep 10; redis-cli -h <<broker>> llen jobs"]}]}}}}}'
evidence:
- {run: kubectl get jobs -n <<namespace>>, shows: Failed}
- {run: kubectl describe jobs -n <<namespace>>, shows: DeadlineExceeded}
repair: |
  kubectl patch cronjob <<exporter>> -n <<namespace>> -p 'spec: {jobTemplate: {spec: {activeDeadlineSeconds: 50}}}'
allow: [CronJob/<<exporter>> settings:activeDeadlineSeconds]
let:
  job: get('CronJob', '<<exporter>>', '<<namespace>>').spec.jobTemplate.spec
keep:
- expect: "[job, job.template.spec].all(spec, spec.?activeDeadlineSeconds.orValue(15) >= 15)"
  say: The <<exporter>> only just meets its deadline, so a slightly slower run would fail. Allow at least 15 seconds.
why: deadline|Deadline
hints:
- Jobs are created and fail, but leave no Pod. Read the events in `kubectl describe jobs`.
- Raise `activeDeadlineSeconds` in the CronJob's Job template.
explanation: >-
  The Job takes about 10 seconds, and its `activeDeadlineSeconds` was 5. At the deadline the Job controller deletes the
  running Pod and fails the Job, so there was no log to read.
lesson: workloads
docs: https://kubernetes.io/docs/concepts/workloads/controllers/job/#job-termination-and-cleanup
