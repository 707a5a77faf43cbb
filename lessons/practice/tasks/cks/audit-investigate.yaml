title: Find out who read a Secret
competencies: [S6.3, S6.5, C3.7]
track: security
minutes: 7
alone: true
host: control-plane
variables:
  accounts:
  - {reader: backup, refused: metrics, other: reports}
  - {reader: metrics, refused: reports, other: backup}
  - {reader: reports, refused: backup, other: metrics}
manifest: |
  apiVersion: v1
  kind: Secret
  metadata: {name: <<app>>}
  stringData: {password: <<app>>-<<ns>>}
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
      /etc/kubernetes/manifests/kube-apiserver.yaml
- |
  sleep 35
  kubectl create secret generic public
  kubectl create role read --verb=get --resource=secrets
  for account in backup metrics reports; do kubectl create serviceaccount $account; done
  kubectl create rolebinding read --role=read --serviceaccount=<<ns>>:<<accounts.reader>> --serviceaccount=<<ns>>:<<accounts.other>>
  for request in <<accounts.other>>/public <<accounts.reader>>/<<app>> <<accounts.refused>>/<<app>> <<accounts.reader>>/public; do
    curl -sk -H "Authorization: Bearer $(kubectl create token ${request%/*})" https://control-plane:6443/api/v1/namespaces/<<ns>>/secrets/${request#*/}
  done > /dev/null
text: The Secret `<<app>>` has leaked. The audit log is `/var/log/kubernetes/audit.log` on `control-plane`. Find the ServiceAccount that read the Secret successfully, and take away its permission to read Secrets. The other accounts keep theirs.
docs: [https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/]
allow: [ServiceAccount/<<accounts.reader>> revoke deleted, Secret/<<app>> data]
guard:
- expect: >-
    !canAny('system:serviceaccount:<<ns>>:<<accounts.reader>>', 'get,list,watch', 'secrets', '*')
  say: The account that read the Secret can still read Secrets.
- expect: can('system:serviceaccount:<<ns>>:<<accounts.other>>', 'get', 'secrets', '<<ns>>')
  say: Another account has lost its permission.
checks:
- text: That account, and no other, has lost its permission.
hint: Each line of the log is a JSON object. Use `jq` to look at `objectRef.name`, `user.username` and `responseStatus.code`.
explanation: Filter the events by `objectRef.name`, and compare `responseStatus.code`. `<<accounts.refused>>` asked for the Secret too, but got a 403. `<<accounts.reader>>` got a 200.
solution:
- node: control-plane
  line: |
    jq -c 'select(.objectRef.name == "<<app>>") | [.user.username, .verb, .responseStatus.code]' /var/log/kubernetes/audit.log
- "kubectl patch rolebinding read -p 'subjects: [{kind: ServiceAccount, name: <<accounts.other>>, namespace: <<ns>>}]'"
wrong:
- {why: Removes the access of all accounts, run: kubectl delete rolebinding read}
right:
- why: Also deletes the account, and changes the password
  run: |
    kubectl delete rolebinding read; kubectl create rolebinding read --role=read --serviceaccount=<<ns>>:<<accounts.other>>; kubectl delete serviceaccount <<accounts.reader>>
    kubectl patch secret <<app>> -p 'stringData: {password: another-one}'
