title: Two disruption budgets select the same Pods
level: 2
symptoms: [drain-stuck]
needs: [server, entrance]
inject: |
  kubectl create poddisruptionbudget <<name>> -n <<namespace>> --selector=app=<<name>> --max-unavailable=1
  kubectl create poddisruptionbudget <<name>>-helm -n <<namespace>> --selector=app=<<name>> --min-available=1
evidence:
- {run: kubectl drain <<node>> --ignore-daemonsets --delete-emptydir-data --timeout=6s, shows: more than one PodDisruptionBudget}
repair: kubectl delete pdb <<name>>-helm -n <<namespace>>
allow: [PodDisruptionBudget/<<name>>|<<name>>-helm]
let:
  app: workload('<<kind>>', '<<name>>', '<<namespace>>')
keep:
- expect: >-
    objects('PodDisruptionBudget', '', '<<namespace>>').exists(b, has(b.spec.selector)
    && selects(b.spec.selector, app.object.spec.template.metadata.labels) && b.status.desiredHealthy > 0
    && b.status.disruptionsAllowed < app.replicas)
  say: <<name>> must stay protected by a disruption budget.
shortcuts:
- kubectl delete pdb --all -n <<namespace>> && kubectl drain <<node>> --ignore-daemonsets --delete-emptydir-data
why: more than one|two[^]*budgets
hints:
- An eviction is refused, although each budget allows one. Read the error closely.
- Delete one of the two budgets.
explanation: >-
  Two budgets selected the Pods of `<<name>>`. The Eviction API refuses a Pod that has more than one, whatever they allow.
lesson: drain
docs: https://kubernetes.io/docs/concepts/scheduling-eviction/api-eviction/#how-api-initiated-eviction-works
