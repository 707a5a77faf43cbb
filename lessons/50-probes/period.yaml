apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: period}
spec:
  title: How long a broken Pod gets requests
  cluster: {profile: 7}
  traffic: [{name: users, to: svc/web, rps: 4}]
  timeline:
  - name: break
    title: A Pod breaks
    at: 5s
    fault: {kind: ReadinessFail, target: {selector: app=web, count: 1}}
  experiment:
    duration: 60s
    settings:
      period: {label: periodSeconds, value: 10, min: 1, max: 15}
    rows:
    - {label: Requests, requests: users}
    - {label: The broken Pod, pods: web, only: changed}
  manifests:
  - name: web.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 3
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers:
            - name: web
              image: orrery.dev/server:1
              readinessProbe:
                httpGet: {path: /, port: 8080}
                periodSeconds: {{ period }}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
