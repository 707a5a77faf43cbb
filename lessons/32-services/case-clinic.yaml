apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: clinic}
spec:
  cluster: {profile: 7}
  manifests:
  - name: clinic.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: booking}
      spec:
        replicas: 2
        selector: {matchLabels: {app: booking, team: desk}}
        template:
          metadata: {labels: {app: booking, team: desk}}
          spec:
            containers:
            - name: booking
              image: orrery.dev/server:1
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: rota}
      spec:
        replicas: 1
        selector: {matchLabels: {app: rota, team: desk}}
        template:
          metadata: {labels: {app: rota, team: desk}}
          spec:
            containers:
            - name: rota
              image: orrery.dev/server:1
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: results}
      spec:
        replicas: 1
        selector: {matchLabels: {app: results, team: lab}}
        template:
          metadata: {labels: {app: results, team: lab}}
          spec:
            containers:
            - name: results
              image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: booking}
      spec:
        selector: {team: desk}
        ports: [{port: 80, targetPort: 8080}]
  experiment:
    duration: 2s
  goals:
  - name: key
    expect: >-
      endpoints('booking').ready == 3 && pods('app=rota')[0].ip in endpoints('booking').addresses
