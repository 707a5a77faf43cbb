# Lets the Browser pane reach the Pod web.
apiVersion: v1
kind: Service
metadata: {name: shop}
spec:
  type: NodePort
  selector: {run: web}
  ports: [{port: 80, nodePort: 30080}]
