# The diagram leaves this namespace out.
apiVersion: v1
kind: Namespace
metadata: {name: shop-data}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: db, namespace: shop-data}
spec:
  replicas: 1
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
      - name: db
        image: postgres:17
        env:
        - {name: POSTGRES_USER, value: shop}
        - {name: POSTGRES_PASSWORD, value: not-really-secret}
        readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 2}
---
apiVersion: v1
kind: Service
metadata: {name: db, namespace: shop-data}
spec:
  selector: {app: db}
  ports: [{port: 5432}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: cache, namespace: shop-data}
spec:
  replicas: 1
  selector: {matchLabels: {app: cache}}
  template:
    metadata: {labels: {app: cache}}
    spec:
      containers:
      - name: cache
        image: redis:7.4
---
apiVersion: v1
kind: Service
metadata: {name: cache, namespace: shop-data}
spec:
  selector: {app: cache}
  ports: [{port: 6379}]
