apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: warehouse}
spec:
  cluster: {profile: 7, nodes: 4, zones: 1}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        kubectl label nodes node-1 node-2 scanner=attached
  - name: change
    title: The change is applied
    at: 3s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: apps/v1
          kind: DaemonSet
          metadata: {name: driver}
          spec:
            selector: {matchLabels: {app: driver}}
            template:
              metadata: {labels: {app: driver}}
              spec:
                nodeSelector: {scanner: attached}
                containers:
                - name: driver
                  image: orrery.dev/server:1
  - name: label
    title: node-3 gets a scanner
    at: 14s
    do:
      run: |-
        kubectl label node node-3 scanner=attached
  experiment:
    duration: 25s
    rows:
    - {label: Pods of driver, pods: driver}
  goals:
  - name: key
    expect: >-
      pods().size() == 3 && pods().all(p, p.ready && p.node != 'node-4') && pods().exists(p, p.node == 'node-3')
