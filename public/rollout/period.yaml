apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: period}
spec:
  title: How long a broken Pod gets requests
  cluster: {profile: 7}
  manifests: [period-app.yaml]
  traffic: [{name: users, to: svc/web, rps: 4, arrivals: even}]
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
