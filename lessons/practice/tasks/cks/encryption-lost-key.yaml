title: Secrets cannot be read
competencies: [S4.2, C2.8]
track: security
minutes: 8
alone: true
host: control-plane
variables:
  backup: [/root/enc.yaml.old, /var/backups/enc.yaml, /etc/kubernetes/enc/enc.yaml.bak]
setup:
- kubectl create secret generic <<app>> --from-literal=password=$(head -c 12 /dev/urandom | base64)
- node: control-plane
  line: |
    mkdir -p /etc/kubernetes/enc
    cat > /etc/kubernetes/enc/enc.yaml <<EOF
    apiVersion: apiserver.config.k8s.io/v1
    kind: EncryptionConfiguration
    resources:
    - resources: [secrets]
      providers:
      - aescbc:
          keys:
          - name: key1
            secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/IG5vLi4=
      - identity: {}
    EOF
    sed -i -e 's#^    - kube-apiserver$#&\n    - --encryption-provider-config=/etc/kubernetes/enc/enc.yaml#' \
      -e 's#^    volumeMounts:#&\n    - {name: enc, mountPath: /etc/kubernetes/enc, readOnly: true}#' \
      -e 's#^  volumes:#&\n  - {name: enc, hostPath: {path: /etc/kubernetes/enc, type: DirectoryOrCreate}}#' \
      /etc/kubernetes/manifests/kube-apiserver.yaml
- sleep 35 && kubectl get secrets -A -o json | kubectl replace -f -
- node: control-plane
  line: |
    mkdir -p /var/backups && cp /etc/kubernetes/enc/enc.yaml <<backup>>
    mkdir -p /etc/kubernetes/enc
    cat > /etc/kubernetes/enc/enc.yaml <<EOF
    apiVersion: apiserver.config.k8s.io/v1
    kind: EncryptionConfiguration
    resources:
    - resources: [secrets]
      providers:
      - aescbc:
          keys:
          - name: key2
            secret: $(head -c 32 /dev/urandom | base64)
      - identity: {}
    EOF
    crictl stop $(crictl ps --name kube-apiserver -q)
- sleep 25 && kubectl create secret generic recent --from-literal=password=<<ns>>
text: Since a key rotation, `kubectl get secrets -A` fails. The previous encryption configuration is in `<<backup>>` on `control-plane`. Make all Secrets readable again, and get all of them encrypted with the new key.
docs: [https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/]
guard:
- expect: exists('Secret', 'recent', '<<ns>>')
  say: The Secret `recent` is lost.
checks:
- text: All Secrets are readable.
  test:
  - run: kubectl get secrets -A && kubectl -n <<ns>> get secret <<app>>
    say: The API server cannot read all Secrets.
- text: They are encrypted with the new key, also after a restart.
  points: 2
  test:
  - run: kubectl -n <<ns>> create secret generic orrery-new && kubectl get secrets -A && kubectl -n <<ns>> get secret <<app>>
    say: The API server cannot read and write all Secrets.
  - node: control-plane
    run: cd /etc/kubernetes/pki/etcd && etcdctl --cacert=ca.crt --cert=server.crt --key=server.key get /registry/secrets/ --prefix
    expect: output.split('/registry/secrets/').filter(entry, entry != '').all(entry, entry.split('\n')[1].startsWith('k8s:enc:aescbc:v1:key2:'))
    say: Some Secrets in etcd are not encrypted with key2. A Secret gets the first key in the list only when it is written again.
  - survives: Reboot
  - run: kubectl get secrets -A && kubectl -n default create secret generic orrery-later
    say: After a restart, the API server cannot read and write all Secrets.
  - node: control-plane
    run: cd /etc/kubernetes/pki/etcd && etcdctl --cacert=ca.crt --cert=server.crt --key=server.key get /registry/secrets/default/orrery-later
    expect: output.contains('k8s:enc:aescbc:v1:key2:')
    within: 0s
    say: After a restart, the API server does not encrypt new Secrets with that key.
hint: The API server writes with the first key in its configuration, and reads with any of them.
explanation: The old key was removed while Secrets still used it. Restoring the old file would lose the Secret that was written since, so the API server needs both keys until all Secrets are rewritten.
solution:
- node: control-plane
  line: |
    sed -i "s#^  - identity#      - {name: key1, secret: $(grep secret: <<backup>> | awk '{print $2}')}\n&#" /etc/kubernetes/enc/enc.yaml
    crictl stop $(crictl ps --name kube-apiserver -q)
- sleep 35 && kubectl get secrets -A -o json | kubectl replace -f -
wrong:
- why: Restores the old file
  run: ssh control-plane 'cp <<backup>> /etc/kubernetes/enc/enc.yaml && crictl stop $(crictl ps --name kube-apiserver -q)'
right:
- why: A second provider, and removes it afterwards
  run: |
    ssh control-plane 'f=/etc/kubernetes/enc/enc.yaml; cp $f /root/new.yaml; sed -i /identity/d $f; tail -n 5 <<backup>> >> $f; crictl stop $(crictl ps --name kube-apiserver -q)'; sleep 35
    kubectl get secrets -A -o yaml | kubectl replace -f -
    ssh control-plane 'cp /root/new.yaml /etc/kubernetes/enc/enc.yaml; rm <<backup>>; crictl stop $(crictl ps --name kube-apiserver -q)'; sleep 35
