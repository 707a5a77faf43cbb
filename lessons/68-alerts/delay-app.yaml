apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec:
  containers:
  - name: server
    image: orrery.dev/server:1
    readinessProbe:
      httpGet: {path: /, port: 8080}
      periodSeconds: 5
      failureThreshold: 1
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {name: pods}
spec:
  groups:
  - name: pods
    rules:
    - alert: PodNotReady
      expr: kube_pod_status_ready{namespace="default", condition="true"} == 0
      for: {{ minutes }}m
