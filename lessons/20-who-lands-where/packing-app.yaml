apiVersion: apps/v1
kind: Deployment
metadata: {name: report}
spec:
  replicas: 6
  selector: {matchLabels: {app: report}}
  template:
    metadata: {labels: {app: report}}
    spec:
      containers:
      - name: report
        image: orrery.dev/server:1
        resources:
          requests:
            cpu: {{ cpu }}m
