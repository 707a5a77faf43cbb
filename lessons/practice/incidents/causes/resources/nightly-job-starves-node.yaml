title: A batch Job without a CPU limit starves the Pods beside it
level: 2
symptoms: [slow]
needs: [server, standard, entrance]
variables:
  job: [nightly-report, reindex, compress-logs]
note: "Data team: last night's batch failed, so we are running it again. It takes a few hours."
manifest: |
  apiVersion: batch/v1
  kind: CronJob
  metadata: {name: <<job>>, namespace: default}
  spec:
    schedule: 30 3 * * *
    concurrencyPolicy: Forbid
    jobTemplate:
      spec:
        template:
          metadata: {labels: {app: <<job>>}}
          spec:
            restartPolicy: Never
            terminationGracePeriodSeconds: 2
            containers:
            - name: <<job>>
              image: registry.internal/data/<<job>>:2.3.0
              resources: {requests: {cpu: "3", memory: 128Mi}}
images:
- {name: "registry.internal/data/<<job>>:2.3.0", from: polinux/stress, entrypoint: [stress, --quiet, --cpu, "16"], cmd: []}
inject: kubectl create job <<job>>-rerun -n default --from=cronjob/<<job>>
evidence:
- {run: kubectl top nodes, shows: 100%}
- {run: kubectl top pods -A --sort-by=cpu, shows: <<job>>-rerun}
mitigate: kubectl delete job <<job>>-rerun -n default
fix:
  patch:
    CronJob/<<job>>:
      spec: {jobTemplate: {spec: {template: {spec: {containers: [{name: <<job>>, resources: {limits: {cpu: "3"}}}]}}}}}
keep:
- expect: >-
    (gitManifests('<<product>>', 'default') + [get('CronJob', '<<job>>')]).filter(m, m.kind == 'CronJob')
    .map(m, m.spec.jobTemplate.spec.template.spec.containers[0].?resources.?limits.?cpu.hasValue()).distinct().size() == 1
  say: The CPU limit of <<job>> is only in the cluster. Argo CD ignores a field that Git does not set, so commit it.
test:
- run: kubectl delete jobs -n default -l app=<<job>> && kubectl create job <<job>>-next -n default --from=cronjob/<<job>>
  expect: readyPods('app=<<job>>').size() > 0
  within: 30s
  say: The next run of <<job>> cannot start.
- wait: 40s
  expect: traffic('users', duration('30s')).p99 < duration('500ms') && traffic('users', duration('30s')).failed == 0
  within: 0s
  say: Requests are fast now, but they slow down again when <<job>> next runs.
hints:
- Only the Pods on one node are slow. Run `kubectl top nodes`, and find what uses that node.
- Stop the Job. Then give its CronJob a CPU limit, or give the servers a CPU request that matches their work.
explanation: >-
  `<<job>>` used every core of its node. Busy cores are shared in proportion to CPU requests, and it requested 3 cores
  beside servers that requested 25m. At night there had been too few users for anyone to notice.
culprits:
- {type: object, key: jobs/default/<<job>>-rerun}
- {type: object, key: cronjobs/default/<<job>>}
change: The data team ran a nightly batch Job during the day
prevention: >-
  Give servers CPU requests that match their need, because busy cores are shared in proportion to requests. Give batch
  Jobs a CPU limit, or nodes of their own.
lesson: limits
docs: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#how-pods-with-resource-limits-are-run
postMortem: {title: Universe's search and reporting outage, url: "https://status.universe.com/incidents/115n3vxqwzcf"}
