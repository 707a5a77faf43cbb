apiVersion: v1
kind: Pod
metadata:
  name: db
  labels:
    app: db
spec:
  nodeSelector:
    disk: fast
  containers:
  - name: db
    image: postgres:17
    env:
    - name: POSTGRES_PASSWORD
      value: secret
