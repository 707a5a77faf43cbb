apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: payroll}
spec:
  cluster: {profile: 7}
  manifests:
  - name: payroll.yaml
    text: |
      apiVersion: v1
      kind: Namespace
      metadata: {name: finance}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: portal}
      spec:
        replicas: 1
        selector: {matchLabels: {app: portal}}
        template:
          metadata: {labels: {app: portal}}
          spec:
            containers:
            - name: portal
              image: orrery.dev/server:1
              env: [{name: CALLS, value: "http://ledger"}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: ledger}
      spec:
        replicas: 1
        selector: {matchLabels: {app: ledger}}
        template:
          metadata: {labels: {app: ledger}}
          spec:
            containers:
            - name: ledger
              image: orrery.dev/server:1
              env: [{name: CALLS, value: "http://rates"}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: ledger}
      spec:
        selector: {app: ledger}
        ports: [{port: 80, targetPort: 8080}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: rates, namespace: finance}
      spec:
        replicas: 1
        selector: {matchLabels: {app: rates}}
        template:
          metadata: {labels: {app: rates}}
          spec:
            containers:
            - name: rates
              image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: rates, namespace: finance}
      spec:
        selector: {app: rates}
        ports: [{port: 80, targetPort: 8080}]
  experiment:
    duration: 5s
  goals:
  - name: key
    expect: >-
      reaches('app=ledger', 'http://rates.finance') && http('app=portal', 'http://localhost:8080').status == 502
