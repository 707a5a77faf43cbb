apiVersion: apps/v1
kind: Deployment
metadata:
  name: dashboard
spec:
  replicas: 1
  selector:
    matchLabels:
      app: dashboard
  template:
    metadata:
      labels:
        app: dashboard
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: fetcher
        image: orrery.dev/shop/dashboard:1.0
        env:
        - name: CALLS
          value: http://web
        volumeMounts: [{name: page, mountPath: /out}]
      - name: server
        image: nginx:1.27
        volumeMounts: [{name: page, mountPath: /usr/share/nginx/html}]
      volumes: [{name: page, emptyDir: {}}]
---
apiVersion: v1
kind: Service
metadata:
  name: dashboard
spec:
  type: NodePort
  selector:
    app: dashboard
  ports:
  - {port: 80, nodePort: 30090}
---
apiVersion: v1
kind: Pod
metadata:
  name: client
spec:
  containers:
  - name: tools
    image: busybox:1.37
    command: [sleep, "86400"]
