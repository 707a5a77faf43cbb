apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: cinema}
spec:
  cluster: {profile: 7}
  addons: [gateway]
  manifests:
  - name: cinema.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: films}
      spec:
        replicas: 1
        selector: {matchLabels: {app: films}}
        template:
          metadata: {labels: {app: films}}
          spec:
            containers:
            - name: films
              image: orrery.dev/server:1
              env: [{name: TEXT, value: films}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: films}
      spec:
        selector: {app: films}
        ports: [{port: 80, targetPort: 8080}]
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: public}
      spec:
        gatewayClassName: orrery
        listeners: [{name: http, protocol: HTTP, port: 80, hostname: www.cinema.example}]
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: films}
      spec:
        parentRefs: [{name: public}]
        hostnames: [cinema.example]
        rules:
        - backendRefs: [{name: films, port: 80}]
  timeline:
  - name: dns
    when: hasCondition(get('Gateway', 'public'), 'Programmed')
    do:
      run: echo "$(kubectl get gateway public -o jsonpath='{.status.addresses[0].value}') cinema.example" | sudo tee -a /etc/hosts
  experiment:
    duration: 45s
  goals:
  - name: key
    expect: >-
      endpoints('films').ready == 1 && http('laptop', 'http://cinema.example').status == 404
      && get('HTTPRoute', 'films').status.parents[0].conditions.exists(c, c.reason == 'NoMatchingListenerHostname')
