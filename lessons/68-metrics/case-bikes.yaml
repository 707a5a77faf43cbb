apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: bikes}
spec:
  cluster: {profile: 7, nodes: 1, addons: [monitoring]}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: map}
      spec:
        replicas: 2
        selector: {matchLabels: {app: map}}
        template:
          metadata: {labels: {app: map}, annotations: {prometheus.io/scrape: "true", prometheus.io/port: "8080"}}
          spec:
            containers:
            - name: map
              image: orrery.dev/server:2
              ports: [{containerPort: 8080}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: locks}
      spec:
        replicas: 2
        selector: {matchLabels: {app: locks}}
        template:
          metadata: {labels: {app: locks}}
          spec:
            containers:
            - name: locks
              image: orrery.dev/server:2
              ports: [{containerPort: 8080}]
  timeline:
  - name: change
    title: The change is applied
    at: 35s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: locks, annotations: {prometheus.io/scrape: "true", prometheus.io/port: "8080"}}
          spec:
            replicas: 2
            selector: {matchLabels: {app: locks}}
            template:
              metadata: {labels: {app: locks}}
              spec:
                containers:
                - name: locks
                  image: orrery.dev/server:2
                  ports: [{containerPort: 8080}]
  experiment:
    duration: 90s
    window: {from: 30s}
    rows:
    - {label: Pods of locks, pods: locks}
    - label: Targets of locks
      value: >-
        string(promql('up{app="locks"}').size()) + ' of 2 Pods'
      colors: {0 of 2 Pods: red, 2 of 2 Pods: green}
    - label: Targets of map
      value: >-
        string(promql('up{app="map"}').size()) + ' of 2 Pods'
      colors: {0 of 2 Pods: red, 2 of 2 Pods: green}
  goals:
  - name: key
    expect: >-
      promql('up{app="locks"}').size() == 0 && promql('up{app="map"} == 1').size() == 2
