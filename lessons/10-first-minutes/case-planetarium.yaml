apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: planetarium}
spec:
  cluster: {profile: 7, nodes: 2}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        kubectl label nodes node-1 node-2 disk=ssd
        kubectl apply -f - <<'END'
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: tickets}
        spec:
          replicas: 2
          selector: {matchLabels: {app: tickets}}
          template:
            metadata: {labels: {app: tickets}}
            spec:
              nodeSelector: {disk: nvme}
              containers:
              - name: tickets
                image: orrery.dev/server:1
                resources: {requests: {cpu: "2"}}
        END
  - name: change
    title: The change is applied
    at: 4s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: tickets}
          spec:
            replicas: 2
            selector: {matchLabels: {app: tickets}}
            template:
              metadata: {labels: {app: tickets}}
              spec:
                nodeSelector: {disk: nvme}
                containers:
                - name: tickets
                  image: orrery.dev/server:1
                  resources: {requests: {cpu: 250m}}
  experiment:
    duration: 15s
  goals:
  - name: key
    expect: >-
      pods().size() >= 2 && pods().all(p, p.node == '') && pods().exists(p,
      p.object.spec.containers[0].resources.requests.cpu == '250m')
