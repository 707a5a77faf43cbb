apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: encoder}
spec:
  cluster: {profile: 7}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: encoder}
      spec:
        replicas: 3
        selector: {matchLabels: {app: encoder}}
        template:
          metadata: {labels: {app: encoder}}
          spec:
            containers:
            - name: app
              image: polinux/stress
              command: [stress, --cpu, "2"]
              resources: {requests: {cpu: 2}}
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: encoder}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: encoder}
        minReplicas: 3
        maxReplicas: 10
        metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}}]
  experiment:
    duration: 45s
  goals:
  - name: key
    expect: >-
      deployment('encoder').ready == 3 && deployment('encoder').replicas < 10
      && events('FailedScheduling').exists(e, e.message.contains('Insufficient cpu'))
