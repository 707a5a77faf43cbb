title: Rotate the encryption key
competencies: [S4.2, C3.5]
track: security
minutes: 10
alone: true
host: control-plane
variables:
  key: [key2, rotated, current]
manifest: |
  apiVersion: v1
  kind: Secret
  metadata: {name: <<app>>}
  stringData: {password: <<app>>-<<ns>>}
setup:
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
text: The key `key1` in `/etc/kubernetes/enc/enc.yaml` on `control-plane` has leaked. Replace it with a new, random `aescbc` key named `<<key>>`, without losing a Secret. At the end, the file must not contain the leaked key.
docs: ["https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/#rotating-a-decryption-key"]
let:
  configuration: file('node/control-plane', '/etc/kubernetes/enc/enc.yaml').text
checks:
- text: A new Secret is encrypted with the new key.
  test:
  - run: kubectl -n <<ns>> create secret generic orrery-new && kubectl get secrets -A
    say: The API server cannot read and write all Secrets.
  - node: control-plane
    run: cd /etc/kubernetes/pki/etcd && etcdctl --cacert=ca.crt --cert=server.crt --key=server.key get /registry/secrets/<<ns>>/orrery-new
    expect: output.contains('k8s:enc:aescbc:v1:<<key>>:')
    within: 0s
    say: The API server does not encrypt new Secrets with <<key>>.
- text: Every Secret is encrypted with the new key.
  points: 2
  test:
  - run: kubectl -n <<ns>> create secret generic orrery-new && kubectl get secrets -A && kubectl -n <<ns>> get secret <<app>>
    say: The API server cannot read and write all Secrets. It needs the old key until every Secret has been written with the new one.
  - node: control-plane
    run: cd /etc/kubernetes/pki/etcd && etcdctl --cacert=ca.crt --cert=server.crt --key=server.key get /registry/secrets/ --prefix
    expect: output.split('/registry/secrets/').filter(entry, entry != '').all(entry, entry.split('\n')[1].startsWith('k8s:enc:aescbc:v1:<<key>>:'))
    say: Some Secrets in etcd are not encrypted with <<key>>. A Secret gets the first key in the list only when it is written again.
- text: The leaked key is gone, and the Secrets survive a restart.
  points: 2
  expect: "!configuration.contains('c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/IG5vLi4=')"
  test:
  - survives: Reboot
  - run: kubectl get secrets -A && kubectl -n default create secret generic orrery-later
    say: After a restart, the API server cannot read and write all Secrets.
  - node: control-plane
    run: cd /etc/kubernetes/pki/etcd && etcdctl --cacert=ca.crt --cert=server.crt --key=server.key get /registry/secrets/default/orrery-later
    expect: output.contains('k8s:enc:aescbc:v1:<<key>>:')
    within: 0s
    say: After a restart, the API server does not encrypt new Secrets with that key.
hint: The API server needs both keys until every Secret has been written again.
explanation: Put the new key first and keep the old one, restart the API server, and rewrite all Secrets. Only then can the old key go.
solution:
- node: control-plane
  line: |
    sed -i "s#^      keys:#&\n      - name: <<key>>\n        secret: $(head -c 32 /dev/urandom | base64)#" /etc/kubernetes/enc/enc.yaml
    crictl stop $(crictl ps --name kube-apiserver -q)
- sleep 25 && kubectl get secrets -A -o json | kubectl replace -f -
- node: control-plane
  line: |
    sed -i -e '/name: key1/d' -e '/secret: c2VjcmV0/d' /etc/kubernetes/enc/enc.yaml
    crictl stop $(crictl ps --name kube-apiserver -q)
- sleep 30
wrong:
- {why: Removes the key before rewriting, edit: {"kubectl get secrets -A -o json | kubectl replace -f -": "true"}}
- {why: Renames the leaked key, edit: {"$(head -c 32 /dev/urandom | base64)": c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/IG5vLi4=}}
