apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: radio}
spec:
  cluster: {profile: 7}
  manifests:
  - name: radio.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: encoder}
      spec:
        replicas: 1
        selector: {matchLabels: {app: encoder}}
        template:
          metadata: {labels: {app: encoder}}
          spec:
            containers:
            - name: encoder
              image: orrery.dev/server:1
              env: [{name: CRASH_AFTER, value: "30"}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: playlist}
      spec:
        replicas: 1
        selector: {matchLabels: {app: playlist}}
        template:
          metadata: {labels: {app: playlist}}
          spec:
            containers:
            - name: playlist
              image: orrery.dev/server:1
  experiment:
    duration: 40s
  goals:
  - name: key
    expect: >-
      pods('app=encoder').all(p, p.ready && p.restarts == 1) && pods('app=playlist').all(p, p.restarts == 0)
