apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: news}
spec:
  cluster: {profile: 7}
  manifests:
  - name: news.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: reader-blue}
      spec:
        replicas: 3
        selector: {matchLabels: {app: reader, tier: front, slot: blue}}
        template:
          metadata: {labels: {app: reader, tier: front, slot: blue}}
          spec:
            containers:
            - name: reader-blue
              image: orrery.dev/server:1
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: reader-green}
      spec:
        replicas: 1
        selector: {matchLabels: {app: reader, tier: front, slot: green}}
        template:
          metadata: {labels: {app: reader, tier: front, slot: green}}
          spec:
            containers:
            - name: reader-green
              image: orrery.dev/server:2
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: reader}
      spec:
        selector: {app: reader, tier: front}
        ports: [{port: 80, targetPort: 8080}]
  experiment:
    duration: 2s
  goals:
  - name: key
    expect: >-
      endpoints('reader').ready == 4 && deployment('reader-green').ready == 1
