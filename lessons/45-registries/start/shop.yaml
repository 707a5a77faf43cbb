apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  # The scenario scales it to 2, once node-3 is cordoned.
  replicas: 0
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop}
    spec:
      containers:
      - name: web
        image: registry.internal/shop:1.0
        readinessProbe:
          httpGet: {path: /, port: 3000}
          periodSeconds: 2
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  type: LoadBalancer
  selector: {app: shop}
  ports:
  - {port: 80, targetPort: 3000}
