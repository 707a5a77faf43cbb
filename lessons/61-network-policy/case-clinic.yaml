apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: clinic}
spec:
  cluster: {profile: 7, nodes: 2}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: v1
      kind: Namespace
      metadata: {name: finance}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: records, labels: {app: records}}
      spec:
        containers:
        - name: records
          image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: records}
      spec:
        selector: {app: records}
        ports: [{port: 80, targetPort: 8080}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: auditor, namespace: finance, labels: {role: auditor}}
      spec:
        containers:
        - name: auditor
          image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: newsletter, namespace: finance, labels: {role: marketing}}
      spec:
        containers:
        - name: newsletter
          image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: reception, labels: {app: reception}}
      spec:
        containers:
        - name: reception
          image: orrery.dev/server:1
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: deny-all}
      spec: {podSelector: {}, policyTypes: [Ingress]}
  timeline:
  - name: change
    title: The change is applied
    at: 1s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata: {name: auditors}
          spec:
            podSelector: {matchLabels: {app: records}}
            ingress:
            - from:
              - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: finance}}
              - podSelector: {matchLabels: {role: auditor}}
              ports: [{port: 8080}]
  experiment:
    duration: 6s
  goals:
  - name: key
    expect: >-
      reaches('newsletter', 'http://records.default', 'finance')
  - name: auditor
    expect: >-
      reaches('auditor', 'http://records.default', 'finance') && !reaches('reception', 'http://records')
