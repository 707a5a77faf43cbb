apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: kubectl
spec:
  timeline:
  - name: file
    at: 0s
    reveal: Never
    do:
      run:
        line: cat > production.yaml
        stdin: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: web
            namespace: production
          spec:
            replicas: 2
            selector:
              matchLabels:
                app: web
            template:
              metadata:
                labels:
                  app: web
              spec:
                containers:
                - name: web
                  image: orrery.dev/shop/site:1.0
