apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: {{ copies }}
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      tolerations:
      - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 5}
      # One copy on each node, starting with the node that crashes.
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - {weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-2]}]}}
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
        nodeTaintsPolicy: Honor
        labelSelector: {matchLabels: {app: shop}}
      containers:
      - name: shop
        image: orrery.dev/shop/site:1.0
        readinessProbe: {httpGet: {path: /, port: 80}, initialDelaySeconds: 6, periodSeconds: 2}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {clusterIP: 10.96.0.90, selector: {app: shop}, ports: [{port: 80}]}
