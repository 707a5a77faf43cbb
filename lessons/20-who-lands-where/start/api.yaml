# The API and the cache run on the control plane's machine, so that the workers hold only the lesson's Pods.
apiVersion: v1
kind: Namespace
metadata: {name: shop-data}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: api, namespace: shop-data}
spec:
  selector:
    matchLabels: {app: api}
  template:
    metadata:
      labels: {app: api}
    spec:
      nodeSelector: {node-role.kubernetes.io/control-plane: ""}
      tolerations: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]
      containers:
      - name: api
        image: orrery.dev/shop/api:1.0
        env:
        - {name: CACHE_HOST, value: 127.0.0.1}
        - {name: DB_HOST, value: db.default}
        - {name: DB_NAME, value: postgres}
        - {name: DB_USER, value: postgres}
        - {name: DB_PASSWORD, value: secret}
      - name: cache
        image: redis:7.4
---
apiVersion: v1
kind: Service
metadata: {name: api, namespace: shop-data}
spec:
  selector: {app: api}
  ports: [{port: 8080}]
