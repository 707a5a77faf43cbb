title: A new producer adds more work than the healthy workers can do
level: 1
symptoms: [backlog]
needs: [worker]
variables:
  feed: [partner-feed, mobile-uploads, eu-orders]
commit:
  message: |
    Start <<feed>>

    The contract begins today.
  add: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: <<feed>>, namespace: <<namespace>>}
    spec:
      replicas: 1
      selector: {matchLabels: {app: <<feed>>}}
      template:
        metadata: {labels: {app: <<feed>>}}
        spec:
          terminationGracePeriodSeconds: 1
          containers:
          - name: <<feed>>
            image: redis:7.4
            command: [sh, -c, "while sleep 1; do redis-cli -h <<broker>> lpush jobs <<feed>>-$(date +%s); done"]
builds:
  <<name>>:
    files:
      /app/process.sh: |
        #!/bin/sh
        case "$1" in <<feed>>-*) sleep 4 ;; *) sleep 1 ;; esac
evidence:
- {run: kubectl get deployments -n <<namespace>>, shows: <<feed>>}
- {run: kubectl logs deploy/<<name>> -n <<namespace>> --tail=5, shows: finished <<feed>>}
mitigate: kubectl scale deployment/<<name>> -n <<namespace>> --replicas=8
fix: {spec: {replicas: 8}}
keep:
- expect: readyPods('app=<<feed>>', '<<namespace>>').size() > 0
  say: The queue is short again, but <<feed>> has to run. Its jobs are legitimate.
hints:
- The workers finish one job after another without an error. Work out from their log how many they can do in a second.
- A job of <<feed>> arrives each second and takes four. Five workers only keep up, so run twelve until the backlog is gone.
explanation: >-
  `<<feed>>` added four seconds of work each second, and there were <<replicas>> workers. A queue grows without limit
  while work arrives faster than it is done, and it shrinks only by the capacity that is left over.
culprits:
- {type: commit, subject: Start}
- {type: object, key: deployments/<<namespace>>/<<name>>}
change: A commit started a producer that adds more work than the workers can do
prevention: >-
  Estimate a new producer's load before it starts: jobs a second times seconds a job gives the workers that it needs.
  Scale workers on the queue's length, with an external metric.
lesson: autoscaling
docs: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#scaling-a-deployment
