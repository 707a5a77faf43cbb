# Each Service selects no Pod, for another reason.
apiVersion: apps/v1
kind: Deployment
metadata: {name: api}
spec:
  selector: {matchLabels: {app: api}}
  template:
    metadata: {labels: {app: api}}
    spec:
      containers: [{name: api, image: "nginx:1.27"}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: worker}
spec:
  replicas: 0
  selector: {matchLabels: {app: worker}}
  template:
    metadata: {labels: {app: worker}}
    spec:
      containers: [{name: worker, image: "nginx:1.27"}]
---
apiVersion: v1
kind: Namespace
metadata: {name: other}
---
apiVersion: v1
kind: Pod
metadata: {name: cache, labels: {app: cache}}
spec:
  containers: [{name: cache, image: "redis:7"}]
---
apiVersion: v1
kind: Service
metadata: {name: misspelt}
spec: {selector: {app: apii}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: other-key}
spec: {selector: {name: api}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: unlike-any}
spec: {selector: {app: zebra}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: idle}
spec: {selector: {app: worker}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: elsewhere, namespace: other}
spec: {selector: {app: api}, ports: [{port: 80}]}
