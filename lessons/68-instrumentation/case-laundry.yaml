apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: laundry}
spec:
  cluster: {profile: 7, nodes: 1, addons: [monitoring]}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: washer}
      spec:
        replicas: 3
        selector: {matchLabels: {app: washer}}
        template:
          metadata: {labels: {app: washer}}
          spec:
            containers:
            - name: washer
              image: orrery.dev/server:2
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: washer, labels: {team: machines}}
      spec:
        selector: {app: washer}
        ports: [{name: web, port: 80, targetPort: 8080}]
  timeline:
  - name: change
    title: The change is applied
    at: 15s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: monitoring.coreos.com/v1
          kind: ServiceMonitor
          metadata: {name: washer}
          spec:
            selector: {matchLabels: {team: machines}}
            endpoints: [{port: web, interval: 15s}]
  experiment:
    duration: 75s
    window: {from: 10s}
    rows:
    - {label: Pods of washer, pods: washer}
    - label: Targets that are up
      value: >-
        promql('up{service="washer"} == 1').size()
      threshold: {label: Pods, value: 3}
  goals:
  - name: key
    expect: >-
      promql('up{service="washer"} == 1').size() == 3
