apiVersion: apps/v1
kind: Deployment
metadata: {name: bakery}
spec:
  replicas: 2
  selector: {matchLabels: {app: bakery}}
  template:
    metadata: {labels: {app: bakery}}
    spec:
      containers:
      - name: bakery
        image: nginx:1.27
        readinessProbe: {httpGet: {path: /, port: 80}, initialDelaySeconds: 6, periodSeconds: 2}
        lifecycle: {preStop: {sleep: {seconds: 2}}}
---
apiVersion: v1
kind: Service
metadata: {name: bakery}
spec: {clusterIP: 10.96.0.90, selector: {app: bakery}, ports: [{port: 80}]}
