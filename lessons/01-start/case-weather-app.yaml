apiVersion: apps/v1
kind: Deployment
metadata: {name: weather}
spec:
  replicas: 1
  selector: {matchLabels: {app: weather}}
  template:
    metadata: {labels: {app: weather}}
    spec:
      containers:
      - name: weather
        image: nginx:1.27
        readinessProbe: {httpGet: {path: /, port: 80}, initialDelaySeconds: 6, periodSeconds: 2}
---
apiVersion: v1
kind: Service
metadata: {name: weather}
spec: {clusterIP: 10.96.0.90, selector: {app: weather}, ports: [{port: 80}]}
