apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: quiz}
spec:
  cluster: {profile: 7}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: quiz}
      spec:
        replicas: 1
        selector: {matchLabels: {app: quiz}}
        template:
          metadata: {labels: {app: quiz}}
          spec:
            containers:
            - name: app
              image: orrery.dev/server:1
              env: [{name: CPU_MS, value: "400"}]
              resources: {requests: {cpu: 2}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: quiz}
      spec: {selector: {app: quiz}, ports: [{port: 80, targetPort: 8080}]}
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: quiz}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: quiz}
        minReplicas: 1
        maxReplicas: 5
        metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}}]
  traffic: [{name: users, to: svc/quiz, rps: 2, arrivals: even}]
  experiment:
    duration: 50s
  goals:
  - name: key
    expect: >-
      deployment('quiz').replicas == 1 && get('hpa', 'quiz').status.currentMetrics[0].resource.current.averageUtilization in [38, 39, 40, 41, 42]
