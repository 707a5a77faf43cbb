title: Grant a ServiceAccount access
competencies: [D4.2, A5.1, S2.1, C3.4]
track: policy
minutes: 4
variables:
  grant:
  - {words: list and watch ConfigMaps, first: list, second: watch, resource: configmaps}
  - {words: get and patch Deployments, first: get, second: patch, resource: deployments.apps}
  - {words: create and delete Jobs, first: create, second: delete, resource: jobs.batch}
  - {words: get and list Ingresses, first: get, second: list, resource: ingresses.networking.k8s.io}
setup: kubectl create serviceaccount <<app>>
text: Allow the ServiceAccount `<<app>>` to <<grant.words>> in its own namespace. It must get no other permission, and no other account may gain any.
docs: [https://kubernetes.io/docs/reference/access-authn-authz/rbac/]
allow: [ServiceAccount/<<ns>>/<<app>> grant:<<grant.first>>|<<grant.second>>:<<grant.resource>>:<<ns>>]
checks:
- text: A role allows these two verbs on that resource.
  expect: >-
    can('system:serviceaccount:<<ns>>:<<app>>', '<<grant.first>>,<<grant.second>>', '<<grant.resource>>', '<<ns>>')
    || objects('Role', '', '<<ns>>').exists(r, r.?rules.orValue([]).exists(rule,
    sets.equivalent(rule.verbs, ['<<grant.first>>', '<<grant.second>>']) && rule.resources == ['<<grant.resource>>'.split('.')[0]]))
- text: The account can <<grant.words>>.
  points: 2
  guard: &granted
  - expect: can('system:serviceaccount:<<ns>>:<<app>>', '<<grant.first>>,<<grant.second>>', '<<grant.resource>>', '<<ns>>')
    say: The account cannot <<grant.words>> in its namespace.
- text: It can do nothing else, nothing in other namespaces, and other accounts have gained nothing.
  points: 2
  guard: *granted
  test:
  - expect: permissions('system:serviceaccount:<<ns>>:<<app>>', '*').size() == 2
    within: 0s
    say: The account has another permission too.
  - expect: >-
      !can('system:serviceaccount:<<ns>>:<<app>>', '<<grant.first>>', '<<grant.resource>>', 'default')
      && permissions('system:serviceaccount:<<ns>>:default', '*').size() == 0
    within: 0s
    say: The permission also holds in other namespaces, or for other accounts.
hint: You need `kubectl create role` and `kubectl create rolebinding`. The `--help` of each has examples.
explanation: A RoleBinding grants its role in one namespace, and a ClusterRoleBinding in all. Test with `kubectl auth can-i --list --as=system:serviceaccount:<<ns>>:<<app>>`.
solution:
- kubectl create role <<app>> --verb=<<grant.first>>,<<grant.second>> --resource=<<grant.resource>>
- kubectl create rolebinding <<app>> --role=<<app>> --serviceaccount=<<ns>>:<<app>>
wrong:
- {why: Binds a built-in role, edit: {--role=<<app>>: --clusterrole=edit}}
- {why: Binds every account, edit: {"--serviceaccount=<<ns>>:<<app>>": "--group=system:serviceaccounts:<<ns>>"}}
- {why: Grants it everywhere, edit: {create role: create clusterrole, --role=: --clusterrole=}}
- {why: Adds a second resource, edit: {--resource=: --resource=secrets --resource=}}
right:
- {why: Binds a ClusterRole in one namespace, edit: {"create role ": "create clusterrole ", --role=: --clusterrole=}}
- why: Also names API groups that lack the resource
  edit: {"--resource=<<grant.resource>>": "--resource=<<grant.resource>> --dry-run=client -o json | jq '.rules[0].apiGroups += [\"\", \"extensions\"]' | kubectl apply -f -"}
