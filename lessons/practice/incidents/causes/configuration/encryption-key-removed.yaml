title: The API server lacks the key of the stored Secrets
level: 2
alone: true
stage: configure
symptoms: [release-stuck]
needs: [server]
manifest: |
  apiVersion: v1
  kind: Secret
  metadata: {name: <<name>>-signing, namespace: <<namespace>>}
  stringData: {key: not-a-real-key}
release:
  container: {env: [{name: SIGNING_KEY, valueFrom: {secretKeyRef: {name: <<name>>-signing, key: key}}}]}
settle: 85s
inject: |
  ssh control-plane bash <<'END'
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
  END
  sleep 35 && kubectl get secrets -A -o json | kubectl replace -f -
  ssh control-plane bash <<'END'
  cp /etc/kubernetes/enc/enc.yaml /etc/kubernetes/enc/enc.yaml.bak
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
  END
  sleep 25
evidence:
- {run: kubectl get pods -n <<namespace>>, shows: CreateContainerConfigError}
- {run: kubectl get secrets -n <<namespace>>, shows: no matching key was found}
repair: |
  ssh control-plane bash <<'END'
  sed -i 's#^  - identity#      - {name: key1, secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/IG5vLi4=}\n&#' /etc/kubernetes/enc/enc.yaml
  crictl stop $(crictl ps --name kube-apiserver -q)
  END
test:
- {survives: Reboot, expect: "true"}
- run: kubectl get secrets -A
  say: The API server cannot read all Secrets with its configuration file as it is now.
- run: kubectl create secret generic orrery-new -n default --from-literal=key=value
- node: control-plane
  run: |
    pki=/etc/kubernetes/pki/etcd
    etcdctl --endpoints=https://127.0.0.1:2379 --cacert=$pki/ca.crt --cert=$pki/server.crt --key=$pki/server.key get /registry/secrets/default/orrery-new
  expect: output.contains('k8s:enc:')
  within: 0s
  say: The API server no longer encrypts new Secrets.
why: no matching key
hints:
- The new Pods wait for a Secret. Try to read it, and look at `/etc/kubernetes/enc` on the control plane node.
- Add `key1` from the backup to the encryption configuration, after the new key, and restart the API server.
explanation: >-
  A key rotation replaced `key1` before the Secrets were rewritten with the new key. The kubelets had cached the
  Secrets in use, so nothing failed until a release needed another one.
lesson: encryption
docs: https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/#rotating-a-decryption-key
