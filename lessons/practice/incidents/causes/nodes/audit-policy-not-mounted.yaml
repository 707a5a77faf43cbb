title: The API server cannot see its audit policy
level: 2
symptoms: [api-errors]
needs: [entrance]
note: "Security team: we are working through the findings of the compliance review."
inject: |
  ssh control-plane 'tee -a ~/.bash_history | bash' <<'END'
  mkdir -p /etc/kubernetes/audit
  cat > /etc/kubernetes/audit/policy.yaml <<EOF
  apiVersion: audit.k8s.io/v1
  kind: Policy
  omitStages: [RequestReceived]
  rules:
  - level: Metadata
    resources: [{group: "", resources: [secrets]}]
  EOF
  sed -i -e 's#^    - kube-apiserver$#&\n    - --audit-policy-file=/etc/kubernetes/audit/policy.yaml\n    - --audit-log-path=-#' \
    /etc/kubernetes/manifests/kube-apiserver.yaml
  exit
  ip route
  df -h
  crictl images
  exit
  uname -r
  date
  ls -la
  whoami
  exit
  END
evidence:
- {run: kubectl get nodes, shows: refused}
- {run: ssh control-plane cat .bash_history, shows: --audit-policy-file}
- {run: "ssh control-plane 'crictl logs $(crictl ps -a --name kube-apiserver -q | head -1)'", shows: "policy.yaml: no such file or directory"}
mitigate: ssh control-plane "sed -i '/--audit-/s/^/#/' /etc/kubernetes/manifests/kube-apiserver.yaml"
repair: |
  ssh control-plane bash <<'END'
  cd /etc/kubernetes/manifests
  # Add a volume for the policy.
  sed -i 's#^  volumes:#&\n  - {name: audit, hostPath: {path: /etc/kubernetes/audit}}#' kube-apiserver.yaml
  # Mount it.
  sed -i 's#^    volumeMounts:#&\n    - {name: audit, mountPath: /etc/kubernetes/audit, readOnly: true}#' kube-apiserver.yaml
  # Turn the audit flags back on.
  sed -i '/--audit-/s/^#//' kube-apiserver.yaml
  END
keep:
- expect: file('node/control-plane', '/etc/kubernetes/manifests/kube-apiserver.yaml').text.matches('\\n[^#\\n]*--audit-policy-file')
  say: The API server works, but its audit log is turned off. The security team requires it.
test:
- let: {secret: "'audited-' + string(etcd().revision)"}
  run: |
    kubectl create secret generic {{ secret }} -n default --from-literal=key=private
    kubectl get secret {{ secret }} -n default && sleep 2
- node: control-plane
  run: |
    volumes=$(sed -n 's/.*[ {]path: *"*\([^ ,}"]*\).*/\1/p' /etc/kubernetes/manifests/kube-apiserver.yaml)
    { crictl logs $(crictl ps -q --name kube-apiserver); grep -rh {{ secret }} $volumes; } 2>&1 | grep {{ secret }}
  expect: output.contains('"verb":"get"') && !output.contains('cHJpdmF0ZQ')
  within: 0s
  say: The API server works, but its audit log does not record who reads a Secret, or also records its values.
why: audit policy file
hints:
- The API server's container keeps exiting. Read its log with `crictl logs`, and look for the file that it names.
- The policy exists on the node, but not in the container. Add a `hostPath` volume and a mount for `/etc/kubernetes/audit`.
explanation: >-
  The security team added the audit flags without a volume. The API server is a static Pod and sees only the directories that its
  manifest mounts, so it exited at each start.
culprits:
- {type: machine, name: control-plane}
- {type: object, key: nodes/control-plane}
- {type: object, key: pods/kube-system/kube-apiserver-control-plane}
question: cause
change: The security team added audit flags to the API server without a volume for the policy
prevention: >-
  Add a flag's file with `extraVolumes` in kubeadm's configuration, together with the flag. With several control plane
  nodes, change one at a time and wait for its `/readyz`.
lesson: audit
docs: https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/#log-backend
