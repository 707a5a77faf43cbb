# The tiers in front of the database. The diagram leaves them out.
apiVersion: v1
kind: Namespace
metadata: {name: shop-front}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop-front}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      nodeSelector: {node-role.kubernetes.io/control-plane: ""}
      tolerations: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]
      containers:
      - name: web
        image: orrery.dev/shop/web:1.0
        env: [{name: API_URL, value: "http://127.0.0.1:8081"}]
      - name: api
        image: orrery.dev/shop/api:1.0
        env:
        - {name: PORT, value: "8081"}
        - {name: CACHE_HOST, value: 127.0.0.1}
        - {name: DB_HOST, value: db.default}
        - {name: DB_USER, value: shop}
        - {name: DB_PASSWORD, value: not-really-secret}
      - name: cache
        image: redis:7.4
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: shop-front}
spec:
  type: NodePort
  selector: {app: web}
  ports: [{port: 80, targetPort: 8080, nodePort: 30080}]
