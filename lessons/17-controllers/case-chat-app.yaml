apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: chat}
spec:
  replicas: 2
  selector: {matchLabels: {app: chat, tier: live}}
  template:
    metadata: {labels: {app: chat, tier: live}}
    spec:
      containers:
      - name: chat
        image: nginx:1.27
