apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: mail}
spec:
  replicas: 3
  selector: {matchLabels: {app: mail}}
  template:
    metadata: {labels: {app: mail}}
    spec:
      containers:
      - name: mail
        image: nginx:1.27
