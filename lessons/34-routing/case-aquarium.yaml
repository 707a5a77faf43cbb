apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: aquarium}
spec:
  cluster: {profile: 7}
  addons: [gateway]
  manifests:
  - name: aquarium.yaml
    text: |
      apiVersion: v1
      kind: Namespace
      metadata: {name: sales}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: tickets, namespace: sales}
      spec:
        replicas: 1
        selector: {matchLabels: {app: tickets}}
        template:
          metadata: {labels: {app: tickets}}
          spec:
            containers:
            - name: tickets
              image: orrery.dev/server:1
              env: [{name: TEXT, value: tickets}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: tickets, namespace: sales}
      spec:
        selector: {app: tickets}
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
      metadata: {name: tickets}
      spec:
        parentRefs: [{name: public}]
        hostnames: [aquarium.example]
        rules:
        - backendRefs: [{name: tickets, port: 80}]
  timeline:
  - name: dns
    when: hasCondition(get('Gateway', 'public'), 'Programmed')
    do:
      run: echo "$(kubectl get gateway public -o jsonpath='{.status.addresses[0].value}') aquarium.example" | sudo tee -a /etc/hosts
  experiment:
    duration: 45s
  goals:
  - name: key
    expect: >-
      endpoints('tickets', 'sales').ready == 1 && http('laptop', 'http://aquarium.example').status == 500
