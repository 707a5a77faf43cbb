apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: museum}
spec:
  cluster: {profile: 7}
  manifests:
  - name: museum.yaml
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
        type: LoadBalancer
        selector: {app: guide}
        ports: [{port: 8080}]
  experiment:
    duration: 25s
  goals:
  - name: key
    expect: >-
      reaches('laptop', 'http://203.0.113.10:8080') && !reaches('laptop', 'http://203.0.113.10')
