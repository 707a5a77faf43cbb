apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: charity}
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
          apiVersion: v1
          kind: Secret
          metadata: {name: payments}
          stringData: {account: charity, api-token: example-only}
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: donations}
          spec:
            replicas: 1
            selector: {matchLabels: {app: donations}}
            template:
              metadata: {labels: {app: donations}}
              spec:
                containers:
                - name: donations
                  image: orrery.dev/server:1
                  env: [{name: TOKEN, valueFrom: {secretKeyRef: {name: payments, key: token}}}]
  experiment:
    duration: 15s
  goals:
  - name: key
    expect: >-
      pods('app=donations').exists(p, p.reason == 'CreateContainerConfigError')
