apiVersion: apps/v1
kind: Deployment
metadata: {name: cinema}
spec:
  replicas: 2
  selector: {matchLabels: {app: cinema}}
  template:
    metadata: {labels: {app: cinema}}
    spec:
      tolerations:
      - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 5}
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - {weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-1]}]}}
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-1, node-2]}]}]
      containers:
      - name: cinema
        image: nginx:1.27
        readinessProbe: {httpGet: {path: /, port: 80}, initialDelaySeconds: 6, periodSeconds: 2}
---
apiVersion: v1
kind: Service
metadata: {name: cinema}
spec: {clusterIP: 10.96.0.90, selector: {app: cinema}, ports: [{port: 80}]}
