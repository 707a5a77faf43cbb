title: Remove a user's access to Secrets
competencies: [A5.1, S2.1, C3.4, C4.6]
track: security
minutes: 7
variables:
  binding: [{wide: backup, local: support}, {wide: support, local: metrics}, {wide: metrics, local: backup}]
  verbs: ["get,list", "list,watch"]
setup: |
  kubectl create clusterrole <<ns>>-<<binding.wide>> --verb=<<verbs>> --resource=secrets
  kubectl create clusterrolebinding <<ns>>-<<binding.wide>> --clusterrole=<<ns>>-<<binding.wide>> --user=<<ns>>-contractor --user=<<ns>>-lead
  kubectl create rolebinding <<binding.local>> --clusterrole=edit --user=<<ns>>-engineer --user=<<ns>>-contractor
  kubectl create rolebinding team --clusterrole=view --user=<<ns>>-contractor
text: The user `<<ns>>-contractor` must no longer be able to read any Secret in the cluster, not even through a Pod or another identity, but must still be able to list Pods in `<<ns>>`. The permissions of all other users must not change.
docs: ["https://kubernetes.io/docs/concepts/security/rbac-good-practices/#listing-secrets"]
forbid: [User/<<ns>>-lead|<<ns>>-engineer revoke]
let:
  waysIn: >-
    ['pods', 'pods/exec', 'pods/attach', 'deployments.apps', 'statefulsets.apps', 'daemonsets.apps', 'jobs.batch', 'cronjobs.batch', 'serviceaccounts/token']
guard:
- expect: can('<<ns>>-contractor', 'list', 'pods', '<<ns>>')
  say: The user can no longer list Pods.
- expect: >-
    can('<<ns>>-lead', '<<verbs>>', 'secrets', 'default') && can('<<ns>>-engineer', 'get', 'secrets', '<<ns>>')
    && can('<<ns>>-engineer', 'create', 'pods', '<<ns>>')
  say: The permissions of another user have changed.
allow: [User/<<ns>>-contractor revoke]
checks:
- text: The user can no longer read the Secrets of the whole cluster.
  expect: "!canAny('<<ns>>-contractor', 'get,list,watch', 'secrets', 'default')"
- text: The user cannot get or list Secrets, and can still list Pods. The other users' permissions are unchanged.
  points: 2
  expect: "!canAny('<<ns>>-contractor', 'get,list,watch', 'secrets', '*')"
- text: The user has no other way to read a Secret.
  points: 2
  cumulative: true
  test:
  - expect: "!canAny('<<ns>>-contractor', 'patch,deletecollection', 'secrets', '*')"
    within: 0s
    say: The user can still read Secrets from the response to a `patch` or a `deletecollection`.
  - expect: >-
      waysIn.all(resource, !canAny('<<ns>>-contractor', 'create,update,patch', resource, '*'))
      && !canAny('<<ns>>-contractor', 'impersonate', 'serviceaccounts', '*')
    within: 0s
    say: The user can still reach Secrets by running a Pod, entering one or acting as a ServiceAccount.
hint: "Find all of the user's bindings: `kubectl get rolebindings,clusterrolebindings -A -o wide | grep contractor`."
explanation: RBAC only adds permissions, so find every binding with `kubectl get rolebindings,clusterrolebindings -A -o wide`, and remove the user from its subjects. `list` and `watch` return a Secret's contents too, and the role `edit` includes Secrets. A user who may create Pods can mount any Secret of the namespace.
solution:
- |
  kubectl patch clusterrolebinding <<ns>>-<<binding.wide>> --type=json -p '[{"op": "remove", "path": "/subjects/0"}]'
- |
  kubectl patch rolebinding <<binding.local>> --type=json -p '[{"op": "remove", "path": "/subjects/1"}]'
wrong:
- {why: Deletes the bindings, run: kubectl delete clusterrolebinding <<ns>>-<<binding.wide>> && kubectl delete rolebinding <<binding.local>>}
- {why: Misses the RoleBinding, edit: {kubectl patch rolebinding: "true"}}
- why: Deletes the bindings and makes the others administrators
  run: |
    kubectl delete clusterrolebinding <<ns>>-<<binding.wide>> && kubectl delete rolebinding <<binding.local>>
    kubectl create clusterrolebinding <<ns>>-admins --clusterrole=cluster-admin --user=<<ns>>-lead --user=<<ns>>-engineer
- why: Still lets the user create Pods
  edit: {kubectl patch rolebinding: kubectl create role pods --verb=create --resource=pods; kubectl create rolebinding pods --role=pods --user=<<ns>>-contractor; kubectl patch rolebinding}
- why: Still lets the user patch Secrets
  edit: {kubectl patch rolebinding: kubectl create role writer --verb=patch --resource=secrets; kubectl create rolebinding writer --role=writer --user=<<ns>>-contractor; kubectl patch rolebinding}
