apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: bridge}
spec:
  cluster: {profile: 7, nodes: 1, addons: [monitoring]}
  traffic: [{name: users, to: svc/toll, rps: 2, arrivals: even}]
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: toll}
      spec:
        replicas: 3
        selector: {matchLabels: {app: toll}}
        template:
          metadata: {labels: {app: toll}, annotations: {prometheus.io/scrape: "true", prometheus.io/port: "8080"}}
          spec:
            containers:
            - name: toll
              image: orrery.dev/server:2
              ports: [{containerPort: 8080}]
              env: [{name: CALLS, value: "http://bank/"}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: toll}
      spec:
        selector: {app: toll}
        ports: [{port: 80, targetPort: 8080}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: bank, labels: {app: bank}}
      spec:
        containers:
        - name: bank
          image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: bank}
      spec:
        selector: {app: bank}
        ports: [{port: 80, targetPort: 8080}]
  timeline:
  - name: change
    title: The change is applied
    at: 2s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: monitoring.coreos.com/v1
          kind: PrometheusRule
          metadata: {name: toll}
          spec:
            groups:
            - name: toll
              rules:
              - alert: TollErrors
                expr: |
                  sum(rate(http_requests_total{app="toll", code=~"5.."}[45s]))
                  /
                  sum(rate(http_requests_total{app="toll"}[45s]))
                  > 0.05
                for: 1m
  - name: hiccup
    title: A hiccup
    at: 45s
    fault: {kind: DNSError, target: {selector: app=toll}, duration: 10s}
  - name: outage
    title: An outage
    at: 120s
    fault: {kind: DNSError, target: {selector: app=toll}}
  experiment:
    duration: 230s
    rows:
    - {label: Requests, requests: users}
    - label: The alert
      value: >-
        promql('ALERTS{alertname="TollErrors"}').size() == 0 ? 'Inactive' : firing('TollErrors') ? 'Firing' : 'Pending'
      colors: {Inactive: grey, Pending: amber, Firing: red}
  goals:
  - name: key
    expect: >-
      firing('TollErrors') && promql('ALERTS{alertname="TollErrors", alertstate="firing"}').size() == 1
  - name: quiet
    mode: Never
    expect: >-
      !happened('outage') && promql('ALERTS{alertname="TollErrors", alertstate="firing"}').size() > 0
  - name: pending
    mode: Eventually
    expect: >-
      !happened('outage') && promql('ALERTS{alertname="TollErrors"}').size() > 0
