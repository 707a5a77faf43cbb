title: The audit log is missing
competencies: [S6.5, C3.7]
track: security
minutes: 6
alone: true
host: control-plane
variables:
  fault:
  - {from: "mountPath: /var/log/kubernetes", to: "mountPath: /var/log/audit", what: "its volume was mounted at another path, so the log stayed inside the container"}
  - {from: "audit-policy-file=/etc/kubernetes/audit/policy.yaml", to: "audit-log-format=json", what: "it had no `--audit-policy-file`, and without a policy it logs nothing"}
setup:
- node: control-plane
  line: |
    mkdir -p /etc/kubernetes/audit
    cat > /etc/kubernetes/audit/policy.yaml <<EOF
    apiVersion: audit.k8s.io/v1
    kind: Policy
    omitStages: [RequestReceived]
    rules:
    - level: Metadata
      resources: [{group: "", resources: [secrets]}]
    EOF
    sed -i -e 's#^    - kube-apiserver$#&\n    - --audit-policy-file=/etc/kubernetes/audit/policy.yaml\n    - --audit-log-path=/var/log/kubernetes/audit.log#' \
      -e 's#^    volumeMounts:#&\n    - {name: audit, mountPath: /etc/kubernetes/audit, readOnly: true}#' \
      -e 's#^  volumes:#&\n  - {name: audit, hostPath: {path: /etc/kubernetes/audit, type: DirectoryOrCreate}}#' \
      -e 's#^    volumeMounts:#&\n    - {name: audit-log, mountPath: /var/log/kubernetes}#' \
      -e 's#^  volumes:#&\n  - {name: audit-log, hostPath: {path: /var/log/kubernetes, type: DirectoryOrCreate}}#' \
      -e 's#<<fault.from>>#<<fault.to>>#' \
      /etc/kubernetes/manifests/kube-apiserver.yaml
- sleep 35
text: The API server on `control-plane` should log requests for Secrets to `/var/log/kubernetes/audit.log` on that machine, by the policy in `/etc/kubernetes/audit/policy.yaml`. The log does not exist. Repair that, without changing the policy.
docs: [https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/]
let:
  policy: yaml(file('node/control-plane', '/etc/kubernetes/audit/policy.yaml').text)[0]
guard:
- expect: >-
    policy.omitStages == ['RequestReceived'] && policy.rules.map(rule, rule.level) == ['Metadata']
    && policy.rules[0] == {'level': 'Metadata', 'resources': [{'group': '', 'resources': ['secrets']}]}
  say: The policy was changed.
checks:
- text: New requests for Secrets appear in the log as the unchanged policy says, and others do not.
  test:
  - let: {name: "'s' + string(etcd().revision)"}
    run: kubectl -n <<ns>> create secret generic {{ name }} && kubectl -n <<ns>> create configmap {{ name }} && ! kubectl -n default get secret {{ name }}
    say: The API server does not work.
  - node: control-plane
    run: grep {{ name }} /var/log/kubernetes/audit.log | jq -r '[.verb, .objectRef.resource, .level] | join(" ")'
    expect: output.trim().split('\n') == ['create secrets Metadata', 'get secrets Metadata']
    within: 0s
    say: The log on the machine does not have exactly the events that the policy selects.
  - {node: control-plane, run: sed -i s/secrets/configmaps/ /etc/kubernetes/audit/policy.yaml}
  - {survives: Reboot, expect: "true"}
  - run: kubectl -n <<ns>> get configmap {{ name }}
  - node: control-plane
    run: grep {{ name }} /var/log/kubernetes/audit.log | jq -r .objectRef.resource
    expect: output.trim().split('\n') == ['secrets', 'secrets', 'configmaps']
    within: 0s
    say: The API server reads its policy from another file, or the log would not survive a reboot.
hint: In `/etc/kubernetes/manifests/kube-apiserver.yaml`, check the `--audit-` flags, and the mounts for their paths.
explanation: The API server ran without an error, but <<fault.what>>.
solution:
- node: control-plane
  line: |
    sed -i 's#<<fault.to>>#<<fault.from>>#' /etc/kubernetes/manifests/kube-apiserver.yaml
- sleep 35
wrong:
- {why: Creates the file, run: ssh control-plane touch /var/log/kubernetes/audit.log}
- {why: Also logs every other request, edit: {"sed -i ": "sed -i /resources/d /etc/kubernetes/audit/policy.yaml; sed -i "}}
- why: A policy of its own
  edit:
    sleep 35: "ssh control-plane \"cd /etc/kubernetes; sed 's/\\[secrets\\]/[secrets, pods]/' audit/policy.yaml > audit/mine.yaml; sed -i s#audit/policy.yaml#audit/mine.yaml# manifests/kube-apiserver.yaml\"; sleep 45"
