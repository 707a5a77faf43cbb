title: A Role does not cover the object that the Pods read
level: 1
stage: connect
symptoms: [backlog]
needs: [worker]
commit:
  message: |
    Apply least privilege to <<name>>

    It needs only its own configuration.
  patch:
    Role/read-settings: {rules: [{apiGroups: [""], resources: [configmaps], resourceNames: [<<name>>-config], verbs: [get]}]}
evidence:
- {run: kubectl logs -n <<namespace>> -l app=<<name>> --tail=2, shows: forbidden}
- {run: kubectl describe role read-settings -n <<namespace>>, shows: "[<<name>>-config]"}
fix:
  patch:
    Role/read-settings: {rules: [{apiGroups: [""], resources: [configmaps], resourceNames: [<<name>>-settings], verbs: [get]}]}
allow:
- ServiceAccount/<<namespace>>/* grant:get|list|watch:configmaps:<<namespace>>
- ServiceAccount/<<name>> revoke
- <<kind>>/<<name>> account
keep:
- expect: "!can('system:serviceaccount:<<namespace>>:<<name>>', 'get', 'configmaps', '<<namespace>>', '<<status>>-config')"
  say: The workers run again, but may read every ConfigMap. The change was meant to limit them to their own.
shortcuts:
- kubectl create rolebinding worker-edit -n <<namespace>> --clusterrole=edit --serviceaccount=<<namespace>>:<<name>>
why: RoleBinding|RBAC|no rule
hints:
- The workers' log names a user, a verb and an object. Compare them with the namespace's Roles and RoleBindings.
- The Role's `resourceNames` must list `<<name>>-settings`.
explanation: >-
  The Role was narrowed to `<<name>>-config`, after the pattern of the other ConfigMap, but the workers read `<<name>>-settings`.
  The API server does not check the names in a rule, so the mistake showed only as a refusal.
culprits:
- {type: commit, subject: Apply least privilege to}
change: A commit narrowed the Role of <<name>> to the wrong ConfigMap
prevention: >-
  Look up in the audit log what an account really reads before you narrow its Role. Then test each of those requests
  with `kubectl auth can-i --as`.
lesson: rbac
docs: https://kubernetes.io/docs/reference/access-authn-authz/rbac/#referring-to-resources
