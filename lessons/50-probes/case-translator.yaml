apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: translator}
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
          metadata: {name: translator}
          spec:
            replicas: 1
            selector: {matchLabels: {app: translator}}
            template:
              metadata: {labels: {app: translator}}
              spec:
                terminationGracePeriodSeconds: 1
                containers:
                - name: translator
                  image: orrery.dev/server:1
                  env: [{name: START_SECONDS, value: "45"}]
                  startupProbe: {httpGet: {port: 8080}, periodSeconds: 5, failureThreshold: 4}
                  readinessProbe: {httpGet: {port: 8080}}
                  livenessProbe: {httpGet: {port: 8080}}
  experiment:
    duration: 58s
    rows:
    - {label: The Pod, pods: translator}
  goals:
  - name: key
    expect: >-
      pods('app=translator').exists(p, !p.ready && p.restarts >= 2) && events('Killing').all(e, e.message.contains('startup'))
