apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: university}
spec:
  cluster: {profile: 7, nodes: 2}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: portal}
      spec:
        replicas: 2
        selector: {matchLabels: {app: portal}}
        template:
          metadata: {labels: {app: portal}}
          spec:
            containers:
            - name: portal
              image: orrery.dev/server:1
              resources: {requests: {memory: 256Mi}}
  timeline:
  - name: change
    title: The change is applied
    at: 4s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: v1
          kind: ResourceQuota
          metadata: {name: memory}
          spec:
            hard: {requests.memory: 4Gi, limits.memory: 4Gi, pods: "10"}
  - name: delete
    title: A Pod is deleted
    at: 14s
    do:
      run: |-
        kubectl delete $(kubectl get pods -o name | head -1)
  experiment:
    duration: 30s
    rows:
    - {label: Pods of portal, pods: portal}
  goals:
  - name: key
    expect: >-
      pods().size() == 1 && pods()[0].ready && events('FailedCreate').exists(e, e.message.contains('must specify
      limits.memory'))
