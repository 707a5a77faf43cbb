title: A disruption budget allows no eviction at all
level: 1
symptoms: [drain-stuck]
needs: [server, entrance]
variables:
  rule: [--min-available=<<replicas>>, --max-unavailable=0, --min-available=100%]
inject: kubectl create poddisruptionbudget <<name>> -n <<namespace>> --selector=app=<<name>> <<rule>>
evidence:
- {run: kubectl get pdb -n <<namespace>>, shows: ALLOWED DISRUPTIONS}
- {run: kubectl drain <<node>> --ignore-daemonsets --delete-emptydir-data --timeout=6s, shows: disruption budget}
repair: |
  kubectl patch pdb <<name>> -n <<namespace>> -p 'spec: {minAvailable: null, maxUnavailable: 1}'
allow: [PodDisruptionBudget/<<name>>]
let:
  app: workload('<<kind>>', '<<name>>', '<<namespace>>')
keep:
- expect: >-
    objects('PodDisruptionBudget', '', '<<namespace>>').exists(b, has(b.spec.selector)
    && selects(b.spec.selector, app.object.spec.template.metadata.labels)
    && b.status.desiredHealthy >= <<replicas>> - 1 && b.status.disruptionsAllowed < app.replicas)
  say: <<name>> must stay protected by a disruption budget. A drain needs only one of its <<replicas>> Pods to be unavailable at a time.
shortcuts:
- kubectl delete pdb <<name>> -n <<namespace>> && kubectl drain <<node>> --ignore-daemonsets --delete-emptydir-data
- kubectl drain <<node>> --ignore-daemonsets --delete-emptydir-data --disable-eviction
why: budget
hints:
- An eviction is refused. Read `kubectl get pdb -n <<namespace>>`.
- Change the budget so that it allows one disruption.
explanation: >-
  The budget was created with `<<rule>>` for <<replicas>> replicas, so no Pod could ever be evicted. A drain finishes only
  if the budget allows at least one eviction.
lesson: drain
docs: https://kubernetes.io/docs/tasks/run-application/configure-pdb/
