apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: parking}
spec:
  cluster: {profile: 7}
  manifests:
  - name: parking.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: permits}
      spec:
        replicas: 1
        selector: {matchLabels: {app: permits}}
        template:
          metadata: {labels: {app: permits}}
          spec:
            containers:
            - name: permits
              image: redis:7.4
              args: [--port, "6379", --bind, 127.0.0.1]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: permits}
      spec:
        selector: {app: permits}
        ports: [{port: 6379}]
  experiment:
    duration: 20s
  goals:
  - name: key
    expect: >-
      endpoints('permits').ready == 1 && !reaches('app=permits', 'permits:6379')
