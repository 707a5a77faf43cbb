title: Jobs that always fail are retried for ever, and occupy every worker
level: 2
symptoms: [backlog]
needs: [worker]
earlier:
  message: |
    Retry failed jobs

    A short outage left good jobs in the list "rejected", and we had to queue them again by hand.
  container: {env: [{name: ON_FAILURE, value: retry}]}
note: "Support: a customer is moving their old files to us today."
inject: kubectl exec deploy/<<broker>> -n <<namespace>> -- redis-cli lpush jobs $(for i in $(seq 4); do echo upload-$i.zip; done)
evidence:
- {run: kubectl logs deploy/<<name>> -n <<namespace>> --tail=5, shows: requeued upload-}
- {run: git -C ~/<<product>> log -p -- <<namespace>>/<<name>>-deployment.yaml, shows: "value: retry"}
mitigate: kubectl scale deployment/<<name>> -n <<namespace>> --replicas=7
fix: {undo: true}
keep:
- expect: env('app=<<name>>', '<<namespace>>').?ON_FAILURE.orValue('') != 'retry'
  say: The queue moves again, but the next job that always fails will occupy a worker for ever.
hints:
- The workers are busy, but with the same few jobs. Find the setting that decides what happens to a failed job.
- Set `ON_FAILURE` back to `reject`, which keeps failed jobs in a list of their own.
explanation: >-
  A customer sent files that the workers cannot process. Since an old commit, a failed job went back to the front of the
  queue, so a few of these poison messages occupied every worker. Limit retries, and keep failed jobs in a dead-letter queue.
culprits:
- {type: commit, subject: Retry failed jobs}
- {type: object, key: deployments/<<namespace>>/<<name>>}
change: A customer sent jobs that always fail, and the workers began to retry them for ever
prevention: >-
  Retry a job only a few times, with a growing delay. Then move it to a dead-letter queue, and alert on that queue's
  length.
lesson: jobs
docs: https://kubernetes.io/docs/tasks/job/fine-parallel-processing-work-queue/
