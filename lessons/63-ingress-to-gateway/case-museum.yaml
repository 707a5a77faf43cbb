apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: museum}
spec:
  cluster: {profile: 7, nodes: 2}
  addons: [gateway, ingress-nginx]
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: guide}
      spec:
        replicas: 1
        selector: {matchLabels: {app: guide}}
        template:
          metadata: {labels: {app: guide}}
          spec:
            containers:
            - name: guide
              image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: guide}
      spec:
        selector: {app: guide}
        ports: [{port: 80, targetPort: 8080}]
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: public}
      spec:
        gatewayClassName: orrery
        listeners: [{name: http, protocol: HTTP, port: 80}]
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: guide}
      spec:
        ingressClassName: nginx
        rules:
        - host: guide.example
          http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: guide, port: {number: 80}}}}]}
  timeline:
  - name: set-up
    at: 30s
    reveal: Never
    do:
      run: |-
        echo "$(kubectl get node node-1 -o jsonpath='{.status.addresses[0].address}') guide.example" >> /etc/hosts
        kubectl get gateway public -o jsonpath='{.status.addresses[0].value}' > gateway-address
  - name: change
    title: The change is applied
    at: 33s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: gateway.networking.k8s.io/v1
          kind: HTTPRoute
          metadata: {name: guide}
          spec:
            parentRefs: [{name: public}]
            hostnames: [guide.example]
            rules:
            - matches: [{path: {type: PathPrefix, value: /}}]
              backendRefs: [{name: guide, port: 80}]
  experiment:
    duration: 38s
  goals:
  - name: key
    expect: >-
      http('laptop', 'http://' + get('Gateway', 'public').status.addresses[0].value, '', 'guide.example').ok &&
      reaches('laptop', 'http://guide.example')
  - name: visitors
    expect: >-
      !file('laptop', '/etc/hosts').text.contains(get('Gateway', 'public').status.addresses[0].value + ' guide')
