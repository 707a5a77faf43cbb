apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: zoo}
spec:
  cluster: {profile: 7}
  addons: [ingress-nginx]
  manifests:
  - name: zoo.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: animals}
      spec:
        replicas: 1
        selector: {matchLabels: {app: animals}}
        template:
          metadata: {labels: {app: animals}}
          spec:
            containers:
            - name: animals
              image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: animals}
      spec:
        selector: {app: animals}
        ports: [{port: 80, targetPort: 8080}]
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: zoo}
      spec:
        ingressClassName: nginx
        rules:
        - host: zoo.example
          http:
            paths:
            - {path: /, pathType: Prefix, backend: {service: {name: animals, port: {number: 3000}}}}
  experiment:
    duration: 4s
  goals:
  - name: key
    expect: >-
      endpoints('animals').ready == 1 && http('laptop', 'http://node-1', '', 'zoo.example').status == 503
