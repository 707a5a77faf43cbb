apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      priorityClassName: customer-facing
      nodeSelector: {kubernetes.io/hostname: node-1}
      containers:
      - name: server
        image: orrery.dev/server:1
        resources: {requests: {cpu: 1500m}}
