apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
      - name: web
        image: orrery.dev/shop/web:1.0
        env:
        - name: API_URL
          value: http://api
        volumeMounts:
        - name: config
          mountPath: /config
        readinessProbe:
          httpGet: {path: /readyz, port: 8080}
          periodSeconds: 2
      volumes:
      - name: config
        configMap:
          name: shop
          optional: true
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  type: NodePort
  selector:
    app: web
  ports:
  - {port: 80, targetPort: 8080, nodePort: 30080}
