apiVersion: v1
kind: Pod
metadata: {name: slow}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: server
    image: orrery.dev/server:1
    env: [{name: START_SECONDS, value: "25"}]
    startupProbe:
      httpGet: {path: /, port: 8080}
      periodSeconds: 5
      failureThreshold: {{ threshold }}
---
apiVersion: v1
kind: Pod
metadata: {name: stuck}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: server
    image: orrery.dev/server:1
    env: [{name: START_SECONDS, value: "9999"}]
    startupProbe:
      httpGet: {path: /, port: 8080}
      periodSeconds: 5
      failureThreshold: {{ threshold }}
