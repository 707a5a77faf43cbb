apiVersion: apps/v1
kind: Deployment
metadata: {name: grades}
spec:
  replicas: 1
  selector: {matchLabels: {app: grades}}
  template:
    metadata: {labels: {app: grades}}
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - {weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-2]}]}}
      containers:
      - name: grades
        image: nginx:1.27
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: lunch}
spec:
  replicas: 1
  selector: {matchLabels: {app: lunch}}
  template:
    metadata: {labels: {app: lunch}}
    spec:
      nodeName: node-1
      containers:
      - name: lunch
        image: nginx:1.27
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: timetable}
spec:
  replicas: 1
  selector: {matchLabels: {app: timetable}}
  template:
    metadata: {labels: {app: timetable}}
    spec:
      nodeName: node-3
      containers:
      - name: timetable
        image: nginx:1.27
