apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: library}
spec:
  cluster: {profile: 7, zones: 1, nodes: 1, nodeSize: {cpu: "2", memory: 4Gi}, autoscaledNodes: 3}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: catalog}
      spec:
        replicas: 3
        strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
        selector: {matchLabels: {app: catalog}}
        template:
          metadata: {labels: {app: catalog}}
          spec:
            containers:
            - name: catalog
              image: orrery.dev/server:1
              resources:
                requests: {cpu: 1500m, memory: 2560Mi}
  timeline:
  - name: shorter-waits
    at: 0s
    reveal: Never
    do: {run: "kubectl -n kube-system get deployment cluster-autoscaler -o yaml | sed 's/=10m/=30s/' | kubectl replace -f -"}
  - name: change
    title: The change is applied
    at: 20s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: catalog}
          spec:
            replicas: 3
            strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
            selector: {matchLabels: {app: catalog}}
            template:
              metadata: {labels: {app: catalog}}
              spec:
                containers:
                - name: catalog
                  image: orrery.dev/server:1
                  resources:
                    requests: {cpu: 200m, memory: 2560Mi}
  experiment:
    duration: 150s
    rows:
    - label: Worker nodes
      value: nodes().size()
    - {label: Memory requests on each node, bins: memory}
  goals:
  - name: key
    expect: >-
      deployment('catalog').rolledOut && deployment('catalog').containers[0].resources.requests.cpu == '200m'
      && nodes().size() == 3
