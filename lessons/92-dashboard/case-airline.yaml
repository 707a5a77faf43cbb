apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: airline}
spec:
  cluster: {profile: 7, nodes: 1}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata: {name: flights, labels: {app: flights}}
      spec:
        containers:
        - name: flights
          image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: flights}
      spec:
        selector: {app: flights}
        ports: [{port: 80, targetPort: 8080}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: refunds, labels: {app: refunds}}
      spec:
        containers:
        - name: refunds
          image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: refunds}
      spec:
        selector: {app: refunds}
        ports: [{port: 80, targetPort: 8080}]
  timeline:
  - name: change
    title: The change is applied
    at: 1s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: rbac.authorization.k8s.io/v1
          kind: Role
          metadata: {name: flights-page}
          rules:
          - apiGroups: [""]
            resources: [services/proxy]
            resourceNames: [flights]
            verbs: [get]
          ---
          apiVersion: rbac.authorization.k8s.io/v1
          kind: RoleBinding
          metadata: {name: flights-page}
          roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: flights-page}
          subjects:
          - {kind: Group, name: support}
  experiment:
    duration: 5s
  goals:
  - name: key
    test:
    - run: kubectl --as ana --as-group support get --raw /api/v1/namespaces/default/services/flights/proxy/
    - {run: kubectl --as ana --as-group support get --raw /api/v1/namespaces/default/services/refunds/proxy/, fails: true, expect: "output.contains('Forbidden')"}
    expect: >-
      endpoints('flights').ready == 1
