apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: library}
spec:
  cluster: {profile: 7}
  manifests:
  - name: library.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: lending}
      spec:
        replicas: 1
        selector: {matchLabels: {app: books}}
        template:
          metadata: {labels: {app: books}}
          spec:
            containers:
            - name: lending
              image: orrery.dev/server:1
              env: [{name: PORT, value: "3000"}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: loans}
      spec:
        selector: {app: books}
        ports: [{name: http, port: 80, targetPort: 8080}]
  experiment:
    duration: 4s
  goals:
  - name: key
    expect: >-
      endpoints('loans').ready == 1 && !reaches('app=books', 'http://loans') && reaches('app=books', 'localhost:3000')
