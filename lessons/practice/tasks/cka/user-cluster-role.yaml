title: Grant access to cluster-scoped resources
competencies: [A5.1]
track: policy
minutes: 5
variables:
  wide: [nodes, persistentvolumes, storageclasses.storage.k8s.io, namespaces]
  local: [{verb: delete, resource: pods}, {verb: patch, resource: deployments.apps}, {verb: get, resource: pods/log}]
text: |-
  Give the user `<<ns>>-operator` these permissions and no others:
  - `get` and `list` on `<<wide>>`;
  - `<<local.verb>>` on `<<local.resource>>`, in the namespace `<<ns>>` only.
docs: [https://kubernetes.io/docs/reference/access-authn-authz/rbac/]
let:
  granted: permissions('<<ns>>-operator', '*')
guard:
- expect: >-
    granted.size() <= 3 && granted.all(each, !each.contains('*'))
    && !canAny('<<ns>>-operator', '<<local.verb>>', '<<local.resource>>', 'default')
    && permissions('<<ns>>-other', '*').size() == 0
  say: The user, or every user, has more permissions than those that are listed.
allow: [User/<<ns>>-operator grant:get|list:<<wide>> grant:<<local.verb>>:<<local.resource>>:<<ns>>]
checks:
- text: The user can read `<<wide>>` in the whole cluster, and has no extra permission.
  test:
  - run: kubectl get <<wide>> --as=<<ns>>-operator && kubectl auth can-i get <<wide>> -A --as=<<ns>>-operator
    say: The request is forbidden.
- text: The user can `<<local.verb>>` `<<local.resource>>` in this namespace only.
  expect: can('<<ns>>-operator', '<<local.verb>>', '<<local.resource>>', '<<ns>>')
hint: The kind of binding decides where a permission holds. Try the result with `kubectl auth can-i --as=<<ns>>-operator`.
explanation: Listing cluster-scoped resources needs a ClusterRoleBinding. It grants its whole role in every namespace, so the namespaced permission needs a separate role and a RoleBinding.
solution:
- kubectl create clusterrole <<ns>>-reader --verb=get,list --resource=<<wide>>
- kubectl create clusterrolebinding <<ns>>-reader --clusterrole=<<ns>>-reader --user=<<ns>>-operator
- kubectl create clusterrole <<ns>>-operator --verb=<<local.verb>> --resource=<<local.resource>>
- kubectl create rolebinding <<ns>>-operator --clusterrole=<<ns>>-operator --user=<<ns>>-operator
wrong:
- {why: Makes the user an administrator of the namespace, edit: {--clusterrole=<<ns>>-operator: --clusterrole=cluster-admin}}
- {why: Binds both in the namespace, edit: {create clusterrolebinding: create rolebinding}}
- {why: Binds both everywhere, edit: {create rolebinding: create clusterrolebinding}}
right:
- {why: Also binds the cluster-wide role in the namespace, edit: {kubectl create rolebinding: kubectl create rolebinding reader --clusterrole=<<ns>>-reader --user=<<ns>>-operator; kubectl create rolebinding}}
- why: Also names the former API group
  edit:
    --resource=<<local.resource>>: |-
      --resource=<<local.resource>> --dry-run=client -o json | jq '.rules[0].apiGroups += ["extensions"]' | kubectl create -f -
