apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: ferry}
spec:
  cluster: {profile: 7}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata: {name: seats, labels: {app: seats}}
      spec:
        nodeName: node-1
        containers:
        - name: seats
          image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: on-node-2, labels: {app: on-node-2}}
      spec:
        nodeName: node-2
        containers:
        - name: on-node-2
          image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: on-node-3, labels: {app: on-node-3}}
      spec:
        nodeName: node-3
        containers:
        - name: on-node-3
          image: orrery.dev/server:1
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    fault: {kind: StaleProxyRules, target: {names: [node-2]}}
  - name: service
    at: 2s
    reveal: Never
    do:
      apply:
        name: service.yaml
        text: |
          apiVersion: v1
          kind: Service
          metadata: {name: seats}
          spec:
            clusterIP: 10.96.40.40
            selector: {app: seats}
            ports: [{port: 80, targetPort: 8080}]
  experiment:
    duration: 6s
  goals:
  - name: key
    expect: >-
      !reaches('on-node-2', 'http://10.96.40.40') && reaches('on-node-3', 'http://10.96.40.40') &&
      reaches('on-node-2', pod('seats').ip + ':8080')
