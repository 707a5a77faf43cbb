- goal: bound
  valid: |
    echo '{"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingAdmissionPolicyBinding", "metadata": {"name": "a"}, "spec": {"policyName": "replica-limit", "validationActions": ["Deny", "Audit"], "matchResources": {"namespaceSelector": {"matchLabels": {"pod-security.kubernetes.io/enforce": "restricted"}}}}}' | kubectl create -f -
- goal: bound
  wrong: |
    echo '{"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingAdmissionPolicyBinding", "metadata": {"name": "a"}, "spec": {"policyName": "replica-limit", "validationActions": ["Deny"], "matchResources": {"objectSelector": {"matchLabels": {"never": "matches"}}, "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "shop"}}}}}' | kubectl create -f -
  says: every Deployment there
- goal: bound
  wrong: |
    echo '{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: a}, spec: {policyName: replica-limit, validationActions: [Deny], matchResources: {namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [default, kube-system, other-team]}]}}}}' | kubectl apply -f -
  says: no other namespace
