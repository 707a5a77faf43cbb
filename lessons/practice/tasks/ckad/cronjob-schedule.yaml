title: Schedule a report
competencies: [D1.2]
track: basics
minutes: 5
variables:
  time:
  - {words: every day at 04:45, cron: 45 4 * * *}
  - {words: every Monday at 06:30, cron: 30 6 * * 1}
  - {words: at 23:10 on the first day of each month, cron: 10 23 1 * *}
  - {words: at 20 minutes past every hour, cron: 20 * * * *}
  overlap:
  - {words: the new run is skipped, policy: Forbid}
  - {words: it is stopped and the new run starts, policy: Replace}
  deadline: [45, 90, 120]
text: |
  Create a CronJob `<<app>>` that runs `echo report ready` in the image `busybox:1.37`.
  - It runs <<time.words>> (UTC).
  - If the previous run has not finished, <<overlap.words>>.
  - Kubernetes stops a Job that is still active after <<deadline>> seconds.
docs: [https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/]
let:
  job: get('Job', 'orrery-trial', '<<ns>>')
guard:
- expect: >-
    get('CronJob', '<<app>>', '<<ns>>').spec.jobTemplate.spec.template.spec.containers.all(c, sameImage(c.image, 'busybox:1.37'))
  say: The CronJob is missing, or runs another image.
checks:
- text: It runs <<time.words>>, and a run prints the message.
  expect: runsLike(get('CronJob', '<<app>>', '<<ns>>'), '<<time.cron>>')
  test:
  - run: |
      kubectl -n <<ns>> create job orrery-trial --from=cronjob/<<app>> --dry-run=client -o json |
        jq 'del(.metadata.ownerReferences, .spec.ttlSecondsAfterFinished)' | kubectl -n <<ns>> create -f -
    expect: >-
      has(job.status.completionTime) && job.status.succeeded == 1
      && logs('job-name=orrery-trial', '<<ns>>').findAll('(?m)^report ready$').size() == 1
    within: 30s
    say: A Job that is started from the CronJob does not print the message once and complete.
- text: Its concurrency policy is `<<overlap.policy>>`.
  expect: get('CronJob', '<<app>>', '<<ns>>').spec.concurrencyPolicy == '<<overlap.policy>>'
- text: Its Jobs have a deadline of <<deadline>> seconds.
  expect: get('CronJob', '<<app>>', '<<ns>>').spec.jobTemplate.spec.activeDeadlineSeconds == <<deadline>>
hint: Start with `kubectl create cronjob`. One further field is in the CronJob's spec, and one in the spec of its Job template.
explanation: >-
  `activeDeadlineSeconds` belongs in the Job's spec. In the Pod's spec it would limit each Pod, and the Job would try
  again. `startingDeadlineSeconds` only limits how late a Job may start; below 10 seconds, a run can be missed.
solution:
- kubectl create cronjob <<app>> --image=busybox:1.37 --schedule='<<time.cron>>' -- echo report ready
- |
  kubectl patch cronjob <<app>> -p '
  spec:
    concurrencyPolicy: <<overlap.policy>>
    jobTemplate: {spec: {activeDeadlineSeconds: <<deadline>>}}'
wrong:
- why: Limits how late the Job may start
  edit: {"jobTemplate: {spec: {activeDeadlineSeconds: <<deadline>>}}": "startingDeadlineSeconds: <<deadline>>"}
- {why: The command fails, edit: {echo report: ecko report}}
- {why: Prints another message, edit: {echo report: echo no report}}
right:
- why: Cleans up finished Jobs at once
  edit: {"{activeDeadlineSeconds": "{ttlSecondsAfterFinished: 0, activeDeadlineSeconds"}
- why: Names the time zone, and keeps no history
  edit:
    "concurrencyPolicy:": |-
      timeZone: Etc/UTC
        successfulJobsHistoryLimit: 0
        concurrencyPolicy:
- why: Prints the date first, as the documentation does
  edit: {"-- echo report ready": "-- /bin/sh -c 'date; echo report ready'"}
