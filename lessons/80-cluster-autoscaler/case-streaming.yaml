apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: streaming}
spec:
  cluster: {profile: 7, zones: 1, nodes: 1, nodeSize: {cpu: "2", memory: 4Gi}, autoscaledNodes: 3}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: subtitles}
      spec:
        replicas: 2
        selector: {matchLabels: {app: subtitles}}
        template:
          metadata: {labels: {app: subtitles}}
          spec:
            containers:
            - name: subtitles
              image: orrery.dev/server:1
              resources: {requests: {cpu: 800m}}
  timeline:
  - name: change
    title: The change is applied
    at: 5s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: subtitles}
          spec:
            replicas: 4
            selector: {matchLabels: {app: subtitles}}
            template:
              metadata: {labels: {app: subtitles}}
              spec:
                containers:
                - name: subtitles
                  image: orrery.dev/server:1
                  resources: {requests: {cpu: 800m}}
  experiment:
    duration: 120s
    rows:
    - {label: Pods of subtitles, pods: subtitles}
    - label: Worker nodes
      value: >-
        nodes().size()
  goals:
  - name: key
    expect: >-
      deployment('subtitles').ready == 4 && nodes().size() == 2
