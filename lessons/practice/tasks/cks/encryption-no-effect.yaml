title: Secrets are still readable in etcd
competencies: [S4.2, C3.5]
track: security
minutes: 8
alone: true
host: control-plane
variables:
  fault:
  - {first: "identity: {}", second: "aescbc: {keys: [{name: key1, secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/IG5vLi4=}]}", resource: secrets, what: "`identity` was the first provider, and the first one writes"}
  - {first: "aescbc: {keys: [{name: key1, secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/IG5vLi4=}]}", second: "identity: {}", resource: secret, what: "the file named the resource `secret`, and resources are plural"}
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
    - resources: [<<fault.resource>>]
      providers:
      - <<fault.first>>
      - <<fault.second>>
    EOF
    sed -i -e 's#^    - kube-apiserver$#&\n    - --encryption-provider-config=/etc/kubernetes/enc/enc.yaml#' \
      -e 's#^    volumeMounts:#&\n    - {name: enc, mountPath: /etc/kubernetes/enc, readOnly: true}#' \
      -e 's#^  volumes:#&\n  - {name: enc, hostPath: {path: /etc/kubernetes/enc, type: DirectoryOrCreate}}#' \
      /etc/kubernetes/manifests/kube-apiserver.yaml
- sleep 35
text: The API server on `control-plane` has an encryption configuration, but an auditor found readable Secrets in etcd, even new ones. Get every Secret encrypted with the existing key `key1`.
docs: [https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/]
guard:
- expect: >-
    yaml(file('node/control-plane', '/etc/kubernetes/enc/enc.yaml').text)[0].resources.map(r, r.providers.map(p, has(p.aescbc), p.aescbc.keys)).flatten(2)
    .filter(key, key.name == 'key1').map(key, key.secret).distinct() == ['c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/IG5vLi4=']
  say: The configuration no longer has the existing key `key1`.
checks:
- text: A new Secret is encrypted with key1.
  test:
  - run: kubectl -n <<ns>> create secret generic orrery-new && kubectl get secrets -A
    say: The API server cannot read and write all Secrets.
  - node: control-plane
    run: cd /etc/kubernetes/pki/etcd && etcdctl --cacert=ca.crt --cert=server.crt --key=server.key get /registry/secrets/<<ns>>/orrery-new
    expect: output.contains('k8s:enc:aescbc:v1:key1:')
    within: 0s
    say: The API server does not encrypt new Secrets with key1.
- text: Old and new Secrets are encrypted with key1, also after a restart.
  points: 2
  test:
  - run: kubectl -n <<ns>> create secret generic orrery-new && kubectl get secrets -A && kubectl -n <<ns>> get secret <<app>>
    say: The API server cannot read and write all Secrets.
  - node: control-plane
    run: cd /etc/kubernetes/pki/etcd && etcdctl --cacert=ca.crt --cert=server.crt --key=server.key get /registry/secrets/ --prefix
    expect: output.split('/registry/secrets/').filter(entry, entry != '').all(entry, entry.split('\n')[1].startsWith('k8s:enc:aescbc:v1:key1:'))
    say: Some Secrets in etcd are not encrypted with key1. A Secret is encrypted only when it is written and only by the first provider.
  - survives: Reboot
  - run: kubectl get secrets -A && kubectl -n default create secret generic orrery-later
    say: After a restart, the API server cannot read and write all Secrets.
  - node: control-plane
    run: cd /etc/kubernetes/pki/etcd && etcdctl --cacert=ca.crt --cert=server.crt --key=server.key get /registry/secrets/default/orrery-later
    expect: output.contains('k8s:enc:aescbc:v1:key1:')
    within: 0s
    say: After a restart, the API server does not encrypt new Secrets with that key.
hint: Read the file that the API server's `--encryption-provider-config` names. Check its resources, and the order of its providers.
explanation: The configuration was valid, but <<fault.what>>. The API server reads the file when it starts, and encrypts an existing Secret only when that is written again.
solution:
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
    crictl stop $(crictl ps --name kube-apiserver -q)
- sleep 25 && kubectl get secrets -A -o json | kubectl replace -f -
wrong:
- {why: Does not restart the API server, edit: {"crictl stop $(crictl ps --name kube-apiserver -q)": "true"}}
