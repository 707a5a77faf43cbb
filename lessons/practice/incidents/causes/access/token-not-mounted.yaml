title: The Pods get no ServiceAccount token
level: 2
stage: ready
symptoms: [backlog]
needs: [worker]
earlier:
  message: Make API credentials opt-in in <<namespace>>
  pod: {automountServiceAccountToken: true}
  patch:
    ServiceAccount/<<name>>: {automountServiceAccountToken: false}
commit: {message: drop settings that repeat a default}
release:
  pod: {automountServiceAccountToken: null}
evidence:
- {run: kubectl logs -n <<namespace>> -l app=<<name>> --tail=4, shows: serviceaccount/token}
- {run: kubectl get serviceaccount <<name>> -n <<namespace>> -o yaml, shows: "automountServiceAccountToken: false"}
fix: {undo: true}
allow: [ServiceAccount|<<kind>>/<<name>> settings:automountServiceAccountToken]
let:
  committed: gitManifests('<<product>>', '<<namespace>>')
keep:
# A field that `kubectl rollout undo` has brought back survives a sync, and Argo CD reports no difference.
- expect: >-
    !has(workload('<<kind>>', '<<name>>', '<<namespace>>').podSpec.automountServiceAccountToken)
    || committed.exists(m, m.kind == 'Deployment' && has(m.spec.template.spec.automountServiceAccountToken)
    || m.kind == 'ServiceAccount' && m.metadata.name == '<<name>>' && m.?automountServiceAccountToken.orValue(true))
  say: The setting that gives the workers their token is only in the cluster, and Argo CD ignores fields that Git does not set. Commit it.
why: automountServiceAccountToken
hints:
- The workers' log says that a file is missing. What usually mounts it? Read their ServiceAccount.
- Set `automountServiceAccountToken` to true in the Pod template or the ServiceAccount. Only new Pods get the token.
explanation: >-
  The release dropped `automountServiceAccountToken: true`, which looks like a default. Without it the ServiceAccount decides,
  and an older commit had turned it off there. The new Pods had no token and no CA certificate, and could not call the API.
culprits:
- {type: commit, subject: Release <<name>> <<nextVersion>>}
change: A release dropped automountServiceAccountToken from <<name>>
prevention: >-
  Before you drop a field that looks like a default, compare the Pods that `kubectl create --dry-run=server` returns
  with and without it. A readiness probe that fails until the worker has read its settings would have stopped the
  rollout.
lesson: rbac
docs: https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/#opt-out-of-api-credential-automounting
