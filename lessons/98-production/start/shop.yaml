apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      nodeSelector: {topology.kubernetes.io/zone: zone-b}
      containers:
      - name: web
        image: orrery.dev/shop/web:1.0
        env:
        - {name: API_URL, value: "http://backend.managed"}
        - {name: STARTUP_SECONDS, value: "4"}
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  type: NodePort
  selector: {app: web}
  ports:
  - {port: 80, targetPort: 8080, nodePort: 30080}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: search
spec:
  selector:
    matchLabels: {app: search}
  template:
    metadata:
      labels: {app: search}
    spec:
      nodeSelector: {topology.kubernetes.io/zone: zone-b}
      containers:
      - name: search
        image: orrery.dev/server:1
        env:
        - {name: CPU_MS, value: "100"}
        - {name: HEALTH_PATH, value: /healthz}
        - {name: START_SECONDS, value: "4"}
---
apiVersion: v1
kind: Service
metadata:
  name: search
spec:
  selector: {app: search}
  ports:
  - {port: 80, targetPort: 8080}
