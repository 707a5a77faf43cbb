title: Run a Job in parallel
competencies: [D1.2]
track: basics
minutes: 4
variables:
  completions: [4, 5, 6]
  parallelism: [2, 3]
  retries: [1, 2, 4]
text: |
  Create a Job `<<app>>` whose Pods run `echo chunk done` in `busybox:1.37`, and let it complete. Keep the Job and its Pods.
  - It needs <<completions>> successful Pods, and runs <<parallelism>> at a time.
  - It gives up after <<retries>> retries of failed Pods in all.
docs: [https://kubernetes.io/docs/concepts/workloads/controllers/job/]
let:
  job: get('Job', '<<app>>', '<<ns>>')
guard:
- expect: >-
    logs('job-name=<<app>>', '<<ns>>').trim() == 'chunk done'
  say: The Job's Pods are gone, or did not print `chunk done`.
- expect: >-
    get('Job', '<<app>>', '<<ns>>').spec.template.spec.containers.all(c, sameImage(c.image, 'busybox:1.37'))
  say: The Job runs another image.
- expect: get('Job', '<<app>>', '<<ns>>').spec.?ttlSecondsAfterFinished.orValue(86400) >= 86400
  say: The Job and its Pods will soon be deleted, because of its `ttlSecondsAfterFinished`.
checks:
- text: <<completions>> Pods have printed the message and succeeded, <<parallelism>> at a time.
  points: 2
  expect: >-
    job.spec.completions == <<completions>> && job.status.succeeded == <<completions>>
    && job.spec.parallelism == <<parallelism>>
- text: Its backoff limit is <<retries>>.
  expect: job.spec.backoffLimit == <<retries>>
hint: Write the manifest with `kubectl create job --dry-run=client -o yaml`, and find the three fields in `kubectl explain job.spec`.
explanation: "Unless a Job is indexed, its `completions` cannot be changed later, so generate the manifest with `--dry-run=client -o yaml` and edit it before you create the Job."
solution: |
  kubectl apply -f - <<EOF
  apiVersion: batch/v1
  kind: Job
  metadata: {name: <<app>>}
  spec:
    completions: <<completions>>
    parallelism: <<parallelism>>
    backoffLimit: <<retries>>
    template:
      spec:
        restartPolicy: Never
        containers: [{name: main, image: "busybox:1.37", command: [echo, chunk, done]}]
  EOF
wrong:
- {why: Leaves out the completions, edit: {"completions: <<completions>>": ""}}
- {why: Prints another message, edit: {"echo, chunk": "echo, half, chunk"}}
- {why: Has the Job deleted after some minutes, edit: {"backoffLimit:": "ttlSecondsAfterFinished: 600\n  backoffLimit:"}}
right:
- {why: Restarts failed containers in place, edit: {Never: OnFailure}}
