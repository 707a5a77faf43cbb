apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: cinema}
spec:
  cluster: {profile: 7}
  manifests:
  - name: cinema.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: seats}
      spec:
        replicas: 4
        strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 2}}
        selector: {matchLabels: {app: seats}}
        template:
          metadata: {labels: {app: seats}}
          spec:
            containers:
            - name: seats
              image: orrery.dev/server:1
              env: [{name: START_SECONDS, value: "6"}]
              readinessProbe: {httpGet: {port: 8080}, periodSeconds: 1}
  timeline:
  - {name: release, title: The release starts, at: 3s, do: {kubectl: "set env deployment/seats VERSION=2"}}
  experiment:
    duration: 25s
    rows:
    - {label: Pods, pods: seats}
    - {label: Ready Pods, value: readyPods('app=seats').size()}
  goals:
  - name: key
    expect: >-
      deployment('seats').rolledOut && events('ScalingReplicaSet').exists(e, e.message.endsWith('from 4 to 2'))
      && events('ScalingReplicaSet').exists(e, e.message.endsWith('from 0 to 2'))
