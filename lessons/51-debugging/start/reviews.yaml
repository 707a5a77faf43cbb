apiVersion: apps/v1
kind: Deployment
metadata:
  name: reviews
spec:
  replicas: 1
  selector:
    matchLabels: {app: reviews}
  template:
    metadata:
      labels: {app: reviews}
    spec:
      containers:
      - name: server
        image: hashicorp/http-echo:1.0
        args: ["-listen=127.0.0.1:5678", "-text=4.8 of 5 stars"]
---
apiVersion: v1
kind: Service
metadata:
  name: reviews
spec:
  type: NodePort
  selector: {app: reviews}
  ports:
  - {port: 80, targetPort: 5678, nodePort: 30081}
