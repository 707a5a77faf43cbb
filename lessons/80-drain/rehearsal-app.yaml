apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            preference:
              matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-1]}]
      containers:
      - name: server
        image: orrery.dev/server:1
        env:
        - {name: START_SECONDS, value: "10"}
        # One Pod can serve five requests a second.
        - {name: CAPACITY, value: "1"}
        - {name: LATENCY_MS, value: "200"}
        readinessProbe:
          tcpSocket: {port: 8080}
          initialDelaySeconds: 10
          periodSeconds: 1
        lifecycle:
          preStop: {sleep: {seconds: 2}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec:
  minAvailable: {{ available }}
  selector: {matchLabels: {app: web}}
