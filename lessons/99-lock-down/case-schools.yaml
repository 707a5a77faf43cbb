apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: schools}
spec:
  cluster: {profile: 7, nodes: 2}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: v1
      kind: Namespace
      metadata: {name: north}
      ---
      apiVersion: v1
      kind: Namespace
      metadata: {name: south}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: grades, namespace: north, labels: {app: grades}}
      spec:
        containers:
        - name: grades
          image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: grades, namespace: north}
      spec:
        selector: {app: grades}
        ports: [{port: 80, targetPort: 8080}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: portal, namespace: north, labels: {app: portal}}
      spec:
        containers:
        - name: portal
          image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: portal, namespace: south, labels: {app: portal}}
      spec:
        containers:
        - name: portal
          image: orrery.dev/server:1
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
          metadata: {name: own-pods, namespace: north}
          spec:
            podSelector: {}
            policyTypes: [Ingress]
            ingress:
            - from:
              - podSelector: {}
  experiment:
    duration: 6s
  goals:
  - name: key
    expect: >-
      reaches('portal', 'http://grades', 'north') && !reaches('portal', 'http://grades.north', 'south')
