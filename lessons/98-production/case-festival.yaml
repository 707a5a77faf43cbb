apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: festival}
spec:
  cluster: {profile: 7, nodes: 2}
  traffic: [{name: users, to: svc/tickets, rps: 1, arrivals: even}]
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: tickets}
      spec:
        selector: {matchLabels: {app: tickets}}
        template:
          metadata: {labels: {app: tickets}}
          spec:
            containers:
            - name: tickets
              image: orrery.dev/server:1
              env: [{name: CPU_MS, value: "40"}]
              readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: tickets}
      spec:
        selector: {app: tickets}
        ports: [{port: 80, targetPort: 8080}]
  timeline:
  - name: change
    title: The change is applied
    at: 1s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: tickets}
          spec:
            selector: {matchLabels: {app: tickets}}
            template:
              metadata: {labels: {app: tickets}}
              spec:
                containers:
                - name: tickets
                  image: orrery.dev/server:1
                  env: [{name: CPU_MS, value: "40"}]
                  readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
                  resources: {limits: {cpu: 500m}}
          ---
          apiVersion: autoscaling/v2
          kind: HorizontalPodAutoscaler
          metadata: {name: tickets}
          spec:
            scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: tickets}
            maxReplicas: 5
            metrics:
            - type: Resource
              resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}
  - name: rush
    title: The sale opens
    at: 45s
    do: {traffic: {name: users, rps: 11}}
  experiment:
    duration: 120s
    window: {from: 15s}
    rows:
    - label: CPU use
      value: >-
        get('hpa', 'tickets').status.currentMetrics[0].resource.current.averageUtilization
      unit: "%"
      threshold: {label: Target, value: 50}
    - {label: Pods of tickets, pods: tickets}
  goals:
  - name: key
    expect: >-
      deployment('tickets').ready >= 2
