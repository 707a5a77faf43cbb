apiVersion: v1
kind: Pod
metadata:
  name: db
  labels:
    app: db
spec:
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchExpressions:
          - {key: disk, operator: In, values: [fast]}
  tolerations:
  - {key: only, operator: Exists}
  containers:
  - name: db
    image: postgres:17
    env:
    - name: POSTGRES_PASSWORD
      value: secret
