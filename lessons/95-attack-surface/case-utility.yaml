apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: utility}
spec:
  cluster: {profile: 7, nodes: 1}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: v1
      kind: Namespace
      metadata: {name: billing}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: invoices, namespace: billing, labels: {app: invoices}}
      spec:
        containers:
        - name: invoices
          image: orrery.dev/server:1
          env: [{name: DB_PASSWORD, value: "marzipan"}]
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: meter}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: meter}
      rules:
      - apiGroups: [""]
        resources: [nodes]
        verbs: [get, list]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: meter}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: meter}
      subjects:
      - {kind: ServiceAccount, name: meter, namespace: default}
  timeline:
  - name: change
    title: The change is applied
    at: 1s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: rbac.authorization.k8s.io/v1
          kind: ClusterRole
          metadata: {name: meter}
          rules:
          - apiGroups: [""]
            resources: [nodes]
            verbs: [get, list]
          - apiGroups: [""]
            resources: [nodes/proxy]
            verbs: [get]
  experiment:
    duration: 4s
  goals:
  - name: key
    test:
    - run: kubectl --as system:serviceaccount:default:meter get --raw /api/v1/nodes/node-1/proxy/pods
      expect: output.contains('marzipan')
    expect: >-
      !canAny('system:serviceaccount:default:meter', 'update,patch', 'nodes', '*')
