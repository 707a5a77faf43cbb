apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: brewery}
spec:
  cluster: {profile: 7, nodes: 1}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: recipes}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: editors}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
      subjects:
      - {kind: User, name: tom}
      - {kind: User, name: mira}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: readers}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
      subjects:
      - {kind: Group, name: accounts}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        openssl genrsa -out mira.key 2048
        openssl req -new -key mira.key -subj /CN=mira/O=accounts -out mira.csr
        kubectl apply -f - <<END
        apiVersion: certificates.k8s.io/v1
        kind: CertificateSigningRequest
        metadata: {name: mira}
        spec:
          request: $(base64 -w0 mira.csr)
          signerName: kubernetes.io/kube-apiserver-client
          usages: [client auth]
        END
        kubectl certificate approve mira
        sleep 2
        kubectl get csr mira -o jsonpath='{.status.certificate}' | base64 -d > mira.crt
        kubectl config set-credentials mira --client-certificate=mira.crt --client-key=mira.key --embed-certs
  - name: change
    title: The change is applied
    at: 8s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: rbac.authorization.k8s.io/v1
          kind: RoleBinding
          metadata: {name: editors}
          roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
          subjects:
          - {kind: User, name: tom}
  experiment:
    duration: 11s
  goals:
  - name: key
    test:
    - run: kubectl --kubeconfig ~/.kube/config.learner --user mira get configmap recipes
    - {run: kubectl --kubeconfig ~/.kube/config.learner --user mira create configmap notes, fails: true, expect: "output.contains('forbidden')"}
    expect: >-
      can('tom', 'create', 'configmaps', 'default')
