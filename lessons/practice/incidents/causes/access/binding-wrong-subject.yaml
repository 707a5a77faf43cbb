title: A RoleBinding names an account that the Pods no longer use
level: 1
stage: connect
symptoms: [backlog]
needs: [worker]
variables:
  account: [<<product>>-<<name>>, <<name>>-prod]
commit:
  message: |
    use an identity that is unique in the company

    The audit log has several services called <<name>>.
  add: |
    apiVersion: v1
    kind: ServiceAccount
    metadata: {name: <<account>>, namespace: <<namespace>>}
release:
  pod: {serviceAccountName: <<account>>}
evidence:
- {run: kubectl logs -n <<namespace>> -l app=<<name>> --tail=2, shows: forbidden}
- {run: kubectl get rolebindings -n <<namespace>> -o wide, shows: Role/read-settings}
fix:
  patch:
    RoleBinding/read-settings: {subjects: [{kind: ServiceAccount, name: <<account>>, namespace: <<namespace>>}]}
allow:
- ServiceAccount/<<namespace>>/* grant:get|list|watch:configmaps:<<namespace>>
- ServiceAccount|User/<<name>>* revoke
- <<kind>>/<<name>> account
keep:
- expect: workload('<<kind>>', '<<name>>', '<<namespace>>').podSpec.serviceAccountName == '<<account>>'
  say: The workers run again, but the audit log needs them to use the account <<account>>. Give it what they need.
shortcuts:
- kubectl create clusterrolebinding worker-admin --clusterrole=cluster-admin --serviceaccount=<<namespace>>:<<account>>
why: RoleBinding|RBAC|no rule
hints:
- The workers' log names a user, a verb and a resource. Compare them with the namespace's Roles and RoleBindings.
- The binding's subject must be the ServiceAccount <<account>> in <<namespace>>.
explanation: >-
  The release runs as the new ServiceAccount `<<account>>`, but the RoleBinding still named `<<name>>`. The workers could not
  read their settings, and took no jobs. They have no readiness probe, so the rollout finished anyway.
culprits:
- {type: commit, subject: Release <<name>> <<nextVersion>>}
- {type: object, key: rolebindings/<<namespace>>/read-settings}
change: A release moved <<name>> to a ServiceAccount that no RoleBinding names
prevention: >-
  Change a ServiceAccount and its RoleBindings in one commit, and test it with `kubectl auth can-i --as`. A readiness
  probe that fails until the worker has read its settings would have stopped the rollout.
lesson: rbac
docs: https://kubernetes.io/docs/reference/access-authn-authz/rbac/#referring-to-subjects
