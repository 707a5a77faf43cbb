apiVersion: apps/v1
kind: Deployment
metadata: {name: api}
spec:
  replicas: 1
  selector: {matchLabels: {app: api}}
  template:
    metadata: {labels: {app: api}}
    spec:
      containers:
      - name: api
        image: orrery.dev/shop/api:1.0
        env:
        - {name: CACHE_HOST, value: cache.shop-data}
        - {name: DB_HOST, value: db.shop-data}
        - {name: DB_USER, value: shop}
        - {name: DB_PASSWORD, value: not-really-secret}
---
apiVersion: v1
kind: Service
metadata: {name: api}
spec:
  selector: {app: api}
  ports: [{port: 80, targetPort: 8080}]
