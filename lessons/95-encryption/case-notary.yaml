apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: notary}
spec:
  cluster: {profile: 7, nodes: 1}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run:
        node: control-plane
        line: |-
          mkdir -p /etc/kubernetes/enc
          cat > /etc/kubernetes/enc/enc.yaml <<'END'
          apiVersion: apiserver.config.k8s.io/v1
          kind: EncryptionConfiguration
          resources:
          - resources: [secrets]
            providers:
            - secretbox:
                keys:
                - name: spring
                  secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/IG5vLi4=
            - identity: {}
          END
          cat > /usr/local/bin/key-of <<'END'
          #!/bin/sh
          etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key get /registry/secrets/default/$1 | grep -ao 'k8s:enc:[a-z]*:v1:[a-z]*'
          END
          chmod +x /usr/local/bin/key-of
          sed -i -e 's#^    - kube-apiserver$#&\n    - --encryption-provider-config=/etc/kubernetes/enc/enc.yaml#' \
            -e 's#^    volumeMounts:#&\n    - {name: enc, mountPath: /etc/kubernetes/enc}#' \
            -e 's#^  volumes:#&\n  - {name: enc, hostPath: {path: /etc/kubernetes/enc, type: DirectoryOrCreate}}#' \
            /etc/kubernetes/manifests/kube-apiserver.yaml
  - name: old
    at: 40s
    reveal: Never
    do:
      run: |-
        kubectl create secret generic old --from-literal=pin=1234
  - name: change
    title: The file is edited
    at: 43s
    do:
      run:
        node: control-plane
        line: |-
          cat > /etc/kubernetes/enc/enc.yaml <<'END'
          apiVersion: apiserver.config.k8s.io/v1
          kind: EncryptionConfiguration
          resources:
          - resources: [secrets]
            providers:
            - secretbox:
                keys:
                - name: autumn
                  secret: YW5vdGhlciBrZXkgb2YgdGhpcnR5LXR3byBieXRlcyE=
                - name: spring
                  secret: c2VjcmV0IGlzIHNlY3VyZSwgb3IgaXMgaXQ/IG5vLi4=
            - identity: {}
          END
  - name: restart
    title: The API server restarts
    at: 45s
    do:
      run:
        node: control-plane
        line: |-
          crictl stop $(crictl ps --name kube-apiserver -q)
  - name: new
    title: A Secret is created
    at: 70s
    do:
      run: |-
        kubectl create secret generic new --from-literal=pin=5678
  experiment:
    duration: 73s
  goals:
  - name: key
    test:
    - {node: control-plane, run: key-of new, expect: "output.contains('autumn')"}
    - {node: control-plane, run: key-of old, expect: "output.contains('spring')"}
    - run: kubectl get secret old
    expect: >-
      command('new').exitCode == 0
