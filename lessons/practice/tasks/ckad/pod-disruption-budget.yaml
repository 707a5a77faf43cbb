title: Protect a Deployment from evictions
competencies: [A2.4]
track: cluster
minutes: 3
variables:
  size: [{replicas: 3, down: 1}, {replicas: 4, down: 1}, {replicas: 5, down: 2}]
  tier: [web, api]
deployments:
- {name: <<app>>, replicas: <<size.replicas>>, labels: {tier: <<tier>>}}
- {name: <<app>>-jobs, labels: {app: <<app>>, tier: jobs}}
text: Node maintenance must be able to evict <<size.down>> of the Pods of the Deployment `<<app>>` at a time and never more, however the Deployment is scaled. Other Pods, such as those of `<<app>>-jobs`, must not count.
docs: [https://kubernetes.io/docs/tasks/run-application/configure-pdb/]
guard: >-
  [objects('pdb', '', '<<ns>>').filter(b, has(b.spec.selector) && selects(b.spec.selector, <<workload>>.object.spec.template.metadata.labels))].all(list,
  list.size() == 1 && string(list[0].spec.maxUnavailable) == '<<size.down>>'
  && !selects(list[0].spec.selector, {}) && list[0].spec.selector.?matchExpressions.orValue([]).all(e, e.operator != 'In' || e.values.size() == 1)
  && !selects(list[0].spec.selector, workload('Deployment', '<<app>>-jobs', '<<ns>>').object.spec.template.metadata.labels))
checks:
- text: A single budget selects these Pods and no others, and allows <<size.down>> to be unavailable, also after scaling.
  expect: objects('pdb', '', '<<ns>>').exists(b, b.status.expectedPods == <<workload>>.replicas && b.status.disruptionsAllowed == <<size.down>>)
  test:
  - run: kubectl -n <<ns>> scale deployment <<app>> --replicas=8
    expect: objects('pdb', '', '<<ns>>').exists(b, b.status.currentHealthy == 8 && b.status.disruptionsAllowed == <<size.down>>)
    within: 20s
    say: With 8 replicas, the budget allows another number.
explanation: "`maxUnavailable` stays right when the number of replicas changes, and `minAvailable` does not. Both Deployments share the label `app`."
solution: kubectl create pdb <<app>> --selector=app=<<app>>,tier=<<tier>> --max-unavailable=<<size.down>>
wrong:
- {why: Selects both Deployments, edit: {",tier=<<tier>>": ""}}
- {why: Sets a minimum, edit: {--max-unavailable=<<size.down>>: --min-available=$((<<size.replicas>> - <<size.down>>))}}
- why: Selects both Deployments, and stops the jobs
  run: |
    kubectl scale deployment <<app>>-jobs --replicas=0 && kubectl create pdb <<app>> --selector=app=<<app>> --max-unavailable=<<size.down>>
- why: Leaves a second budget, which blocks every eviction
  edit: {"kubectl create pdb": "kubectl create pdb first --selector=app=<<app>> --min-available=1 && kubectl create pdb"}
- {why: Selects everything but the jobs, edit: {"app=<<app>>,tier=<<tier>>": "'tier notin (jobs)'"}}
- why: Selects a second tier
  edit: {"app=<<app>>,tier=<<tier>>": "'tier in (<<tier>>,cache)'"}
right:
- why: Selects by the tier alone
  edit: {"app=<<app>>,tier": "tier"}
- why: Scales the Deployment to try it out
  edit:
    "--max-unavailable=<<size.down>>": |-
      --max-unavailable=<<size.down>>
      kubectl scale deployment <<app>> --replicas=6
