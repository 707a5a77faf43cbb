apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: charity}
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
          mkdir -p /etc/kubernetes/audit
          cat > /etc/kubernetes/audit/policy.yaml <<'END'
          apiVersion: audit.k8s.io/v1
          kind: Policy
          omitStages: [RequestReceived]
          rules:
          - level: None
            verbs: [get, list, watch]
          - level: Request
            namespaces: [default]
          END
          sed -i -e 's#^    - kube-apiserver$#&\n    - --audit-policy-file=/etc/kubernetes/audit/policy.yaml\n    - --audit-log-path=/var/log/kubernetes/audit.log#' \
            -e 's#^    volumeMounts:#&\n    - {name: audit, mountPath: /etc/kubernetes/audit}#' \
            -e 's#^  volumes:#&\n  - {name: audit, hostPath: {path: /etc/kubernetes/audit, type: DirectoryOrCreate}}#' \
            -e 's#^    volumeMounts:#&\n    - {name: audit-log, mountPath: /var/log/kubernetes}#' \
            -e 's#^  volumes:#&\n  - {name: audit-log, hostPath: {path: /var/log/kubernetes, type: DirectoryOrCreate}}#' \
            /etc/kubernetes/manifests/kube-apiserver.yaml
  - name: change
    title: The file is edited
    at: 40s
    do:
      run:
        node: control-plane
        line: |-
          cat > /etc/kubernetes/audit/policy.yaml <<'END'
          apiVersion: audit.k8s.io/v1
          kind: Policy
          omitStages: [RequestReceived]
          rules:
          - level: None
            verbs: [get, list, watch]
          - level: Request
            namespaces: [default]
          - level: Metadata
            resources:
            - group: ""
              resources: [secrets]
          END
  - name: restart
    title: The API server restarts
    at: 42s
    do:
      run:
        node: control-plane
        line: |-
          crictl stop $(crictl ps --name kube-apiserver -q)
  - name: secret
    title: A Secret is created
    at: 68s
    do:
      run: |-
        kubectl create secret generic donors --from-literal=password=toffee
  experiment:
    duration: 71s
  goals:
  - name: key
    test:
    - node: control-plane
      run: grep donors /var/log/kubernetes/audit.log
      expect: output.contains('dG9mZmVl') && output.trim().split('\n').size() == 1
    expect: >-
      command('secret').exitCode == 0
