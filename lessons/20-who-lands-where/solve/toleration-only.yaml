apiVersion: v1
kind: Pod
metadata:
  name: db
  labels:
    app: db
spec:
  tolerations:
  - key: only
    value: database
    effect: NoSchedule
  containers:
  - name: db
    image: postgres:17
    env:
    - name: POSTGRES_PASSWORD
      value: secret
