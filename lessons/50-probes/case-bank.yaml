apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: bank}
spec:
  cluster: {profile: 7}
  timeline:
  - name: deploy
    title: The application is deployed
    at: 0s
    do:
      apply:
        name: new.yaml
        text: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: statements}
          spec:
            replicas: 1
            selector: {matchLabels: {app: statements}}
            template:
              metadata: {labels: {app: statements}}
              spec:
                containers:
                - name: statements
                  image: orrery.dev/server:1
                  env: [{name: HEALTH_PATH, value: "/health"}]
                  readinessProbe: {httpGet: {path: /ready, port: 8080}}
                  livenessProbe: {httpGet: {path: /health, port: 8080}}
  experiment:
    duration: 45s
  goals:
  - name: key
    expect: >-
      pods('app=statements').exists(p, p.phase == 'Running' && !p.ready && p.restarts == 0)
