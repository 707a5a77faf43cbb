apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: theatre}
spec:
  cluster: {profile: 7}
  addons: [ingress-nginx]
  manifests:
  - name: theatre.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: plays}
      spec:
        replicas: 1
        selector: {matchLabels: {app: plays}}
        template:
          metadata: {labels: {app: plays}}
          spec:
            containers:
            - name: plays
              image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: plays}
      spec:
        selector: {app: plays}
        ports: [{port: 80, targetPort: 8080}]
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: theatre}
      spec:
        ingressClassName: traefik
        rules:
        - host: theatre.example
          http:
            paths:
            - {path: /, pathType: Prefix, backend: {service: {name: plays, port: {number: 80}}}}
  experiment:
    duration: 4s
  goals:
  - name: key
    expect: >-
      endpoints('plays').ready == 1 && http('laptop', 'http://node-1', '', 'theatre.example').status == 404
