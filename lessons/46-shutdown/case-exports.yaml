apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: exports}
spec:
  cluster: {profile: 7}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: exports}
      spec:
        replicas: 1
        selector: {matchLabels: {app: exports}}
        template:
          metadata: {labels: {app: exports}}
          spec:
            terminationGracePeriodSeconds: 10
            containers:
            - name: app
              image: orrery.dev/server:1
              env: [{name: LATENCY_MS, value: "20000"}]
              lifecycle: {preStop: {sleep: {seconds: 5}}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: exports}
      spec: {selector: {app: exports}, ports: [{port: 80, targetPort: 8080}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: client}
      spec:
        containers:
        - name: app
          image: orrery.dev/server:1
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        kubectl exec client -- curl -s exports || echo 'cut off' > ~/result &
        sleep 1; kubectl delete pods -l app=exports --wait=false
        sleep 8; kubectl exec client -- sh -c 'curl -s exports & curl -s exports; wait'
  experiment:
    duration: 36s
  goals:
  - name: key
    expect: >-
      file('laptop', 'result').text.contains('cut off')
