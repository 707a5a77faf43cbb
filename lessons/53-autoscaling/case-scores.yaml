apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: scores}
spec:
  cluster: {profile: 7}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: scores}
      spec:
        replicas: 1
        selector: {matchLabels: {app: scores}}
        template:
          metadata: {labels: {app: scores}}
          spec:
            containers:
            - name: app
              image: orrery.dev/server:1
              env: [{name: CPU_MS, value: "70"}]
              resources: {requests: {cpu: 100m}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: scores}
      spec: {selector: {app: scores}, ports: [{port: 80, targetPort: 8080}]}
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: scores}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: scores}
        minReplicas: 1
        maxReplicas: 3
        metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}]
        behavior: {scaleDown: {stabilizationWindowSeconds: 75}}
  traffic: [{name: users, to: svc/scores, rps: 2}]
  timeline:
  - {name: end, title: The match ends, at: 55s, do: {traffic: {name: users, rps: 0}}}
  experiment:
    duration: 170s
    rows:
    - label: CPU use per Pod
      unit: "%"
      value: get('hpa', 'scores').status.currentMetrics[0].resource.current.averageUtilization
      threshold: {label: Target, value: 50}
    - {label: Ready Pods, value: deployment('scores').ready}
  goals:
  - name: key
    expect: >-
      deployment('scores').replicas == 1
  - {name: kept, mode: Eventually, expect: "since('end') > duration('65s') && deployment('scores').ready == 3"}
