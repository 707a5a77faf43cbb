apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: bakery}
spec:
  cluster: {profile: 7}
  addons: [gateway]
  manifests:
  - name: bakery.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: home}
      spec:
        replicas: 1
        selector: {matchLabels: {app: home}}
        template:
          metadata: {labels: {app: home}}
          spec:
            containers:
            - name: home
              image: orrery.dev/server:1
              env: [{name: TEXT, value: home}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: home}
      spec:
        selector: {app: home}
        ports: [{port: 80, targetPort: 8080}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: recipes}
      spec:
        replicas: 1
        selector: {matchLabels: {app: recipes}}
        template:
          metadata: {labels: {app: recipes}}
          spec:
            containers:
            - name: recipes
              image: orrery.dev/server:1
              env: [{name: TEXT, value: recipes}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: recipes}
      spec:
        selector: {app: recipes}
        ports: [{port: 80, targetPort: 8080}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cakes}
      spec:
        replicas: 1
        selector: {matchLabels: {app: cakes}}
        template:
          metadata: {labels: {app: cakes}}
          spec:
            containers:
            - name: cakes
              image: orrery.dev/server:1
              env: [{name: TEXT, value: cakes}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: cakes}
      spec:
        selector: {app: cakes}
        ports: [{port: 80, targetPort: 8080}]
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: public}
      spec:
        gatewayClassName: orrery
        listeners: [{name: http, protocol: HTTP, port: 80}]
  timeline:
  - name: dns
    when: hasCondition(get('Gateway', 'public'), 'Programmed')
    do:
      run: echo "$(kubectl get gateway public -o jsonpath='{.status.addresses[0].value}') bakery.example" | sudo tee -a /etc/hosts
  - name: route
    at: 0s
    do:
      run:
        line: tee route.yaml | kubectl apply -f -
        stdin: |
          apiVersion: gateway.networking.k8s.io/v1
          kind: HTTPRoute
          metadata: {name: bakery}
          spec:
            parentRefs: [{name: public}]
            hostnames: [bakery.example]
            rules:
            - backendRefs: [{name: home, port: 80}]
            - matches:
              - path: {type: PathPrefix, value: /recipes}
              backendRefs: [{name: recipes, port: 80}]
            - matches:
              - path: {type: Exact, value: /recipes/cakes}
              backendRefs: [{name: cakes, port: 80}]
  experiment:
    duration: 45s
  goals:
  - name: key
    expect: >-
      http('laptop', 'http://bakery.example/recipes/cakes/lemon').body.startsWith('recipes')
