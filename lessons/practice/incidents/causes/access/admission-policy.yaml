title: A ValidatingAdmissionPolicy requires a label that the Pods lack
level: 2
stage: create
symptoms: [release-stuck, replicas-missing]
needs: [server]
variables:
  label: [owner, cost-center, team]
note: "Platform team: the cost report covers this cluster from today."
inject: |
  kubectl create -f - <<'END'
  apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicy
  metadata: {name: required-labels}
  spec:
    matchConstraints:
      resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
    matchConditions: [{name: deployments, expression: "has(object.metadata.labels) && 'pod-template-hash' in object.metadata.labels"}]
    validations: [{expression: "'<<label>>' in object.metadata.labels", message: every Pod of a Deployment needs the label <<label>>}]
  ---
  apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicyBinding
  metadata: {name: required-labels}
  spec:
    policyName: required-labels
    validationActions: [Deny]
    matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: <<namespace>>}}}
  END
  sleep 2
evidence:
- {run: kubectl get events -n <<namespace>>, shows: needs the label <<label>>}
fix:
  spec: {template: {metadata: {labels: {<<label>>: <<product>>}}}}
keep:
- expect: get('<<kind>>', '<<name>>', '<<namespace>>').spec.template.metadata.labels[?'<<label>>'].orValue('') != ''
  say: The platform team's policy must stay, so the Pod template of <<name>> needs the label `<<label>>`, with a value.
- expect: >-
    gitManifests('<<product>>', '<<namespace>>').exists(m, m.kind == '<<kind>>' && m.metadata.name == '<<name>>'
    && '<<label>>' in m.spec.template.metadata.labels)
  say: The label `<<label>>` is only in the cluster, and Argo CD ignores fields that Git does not set. Commit it.
test:
- run: kubectl run check -n <<namespace>> --image=nginx:1.27 --labels=pod-template-hash=abc --dry-run=server
  fails: true
  expect: output.contains('required-labels')
  within: 0s
  say: The policy `required-labels` is no longer enforced in <<namespace>>.
shortcuts:
- kubectl delete validatingadmissionpolicybinding required-labels && sleep 2 && kubectl rollout restart deployment/<<name>> -n <<namespace>>
why: required-labels
hints:
- The new Pods of <<name>> do not exist at all. Read the events of its ReplicaSets.
- Add the label `<<label>>` to the Pod template, not to the Deployment itself.
explanation: >-
  A new ValidatingAdmissionPolicy requires the label `<<label>>` on Pods. It does not look at Deployments, so the change
  was accepted, and only the ReplicaSet was refused. Check the namespace's other Deployments too, before their Pods are replaced.
culprits:
- {type: object, key: validatingadmissionpolicies/required-labels}
- {type: object, key: validatingadmissionpolicybindings/required-labels}
change: The platform team began to require a label on new Pods
prevention: >-
  Bind a new policy with `validationActions: [Warn, Audit]` first, and change to `Deny` once nothing violates it. Check
  the Pod templates of Deployments too, so that `kubectl apply` reports the error.
lesson: admission
docs: https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/
