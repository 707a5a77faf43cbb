# Lets the Browser pane reach the Pods of the learner's Deployment.
apiVersion: v1
kind: Service
metadata: {name: shop}
spec:
  type: NodePort
  selector: {app: site}
  ports: [{port: 80, nodePort: 30080}]
