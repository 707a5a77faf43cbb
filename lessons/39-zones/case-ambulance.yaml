apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: ambulance}
spec:
  cluster: {profile: 7}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: dispatch}
      spec:
        replicas: 3
        selector: {matchLabels: {app: dispatch}}
        template:
          metadata: {labels: {app: dispatch}}
          spec:
            containers:
            - name: dispatch
              image: orrery.dev/server:1
  timeline:
  - name: change
    title: The change is applied
    at: 4s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: dispatch}
          spec:
            replicas: 3
            selector: {matchLabels: {app: dispatch}}
            template:
              metadata: {labels: {app: dispatch}}
              spec:
                affinity:
                  podAntiAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                    - topologyKey: topology.kubernetes.io/zone
                      labelSelector: {matchLabels: {app: dispatch}}
                containers:
                - name: dispatch
                  image: orrery.dev/server:1
  experiment:
    duration: 40s
    rows:
    - {label: Pods of dispatch, pods: dispatch}
  goals:
  - name: key
    expect: >-
      !deployment('dispatch').rolledOut && pods().filter(p, p.node == '').size() == 1
  - name: old-pods-stay
    mode: Always
    expect: >-
      readyPods('app=dispatch').size() == 3
