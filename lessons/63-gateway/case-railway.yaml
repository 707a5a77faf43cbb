apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: railway}
spec:
  cluster: {profile: 7, nodes: 2}
  addons: [gateway]
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: fares}
      spec:
        replicas: 1
        selector: {matchLabels: {app: fares}}
        template:
          metadata: {labels: {app: fares}}
          spec:
            containers:
            - name: fares
              image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: fares}
      spec:
        selector: {app: fares}
        ports: [{port: 80, targetPort: 8080}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: fares-new}
      spec:
        replicas: 1
        selector: {matchLabels: {app: fares-new}}
        template:
          metadata: {labels: {app: fares-new}}
          spec:
            containers:
            - name: fares-new
              image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: fares-new}
      spec:
        selector: {app: fares-new}
        ports: [{port: 80, targetPort: 8080}]
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: public}
      spec:
        gatewayClassName: orrery
        listeners: [{name: http, protocol: HTTP, port: 80}]
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: fares}
      spec:
        parentRefs: [{name: public}]
        rules:
        - backendRefs:
          - {name: fares, port: 80}
  timeline:
  - name: change
    title: The change is applied
    at: 30s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: gateway.networking.k8s.io/v1
          kind: HTTPRoute
          metadata: {name: fares}
          spec:
            parentRefs: [{name: public}]
            rules:
            - backendRefs:
              - {name: fares, port: 80}
              - {name: fares-new, port: 80, weight: 10}
  - name: visitors
    title: Travellers ask for fares
    at: 34s
    do: {traffic: {name: users, to: gateway/public, rps: 5}}
  experiment:
    duration: 56s
    window: {from: 28s}
    rows:
    - {label: Requests, requests: users}
  goals:
  - name: key
    expect: >-
      logs('app=fares-new').split(' 200 ').size() > 4 * logs('app=fares').split(' 200 ').size()
  - name: both
    expect: >-
      logs('app=fares').contains(' 200 ') && traffic('users').failed == 0
