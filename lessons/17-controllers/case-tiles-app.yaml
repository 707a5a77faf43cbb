apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: tiles}
spec:
  replicas: 3
  selector: {matchLabels: {app: tiles}}
  template:
    metadata: {labels: {app: tiles}}
    spec:
      containers:
      - name: tiles
        image: nginx:1.27
