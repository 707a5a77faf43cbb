apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: parking}
spec:
  cluster: {profile: 7}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: parking}
      spec:
        replicas: 2
        selector: {matchLabels: {app: parking}}
        template:
          metadata: {labels: {app: parking}}
          spec:
            containers:
            - name: app
              image: orrery.dev/server:1
              readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: parking}
      spec: {selector: {app: parking}, ports: [{port: 80, targetPort: 8080}]}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        kubectl logs -f deployment/parking > old-pod.log &
        kubectl apply -f - <<'END'
        apiVersion: v1
        kind: Pod
        metadata: {name: client}
        spec:
          containers:
          - name: app
            image: orrery.dev/server:1
            command: [sh, -c, "while true; do curl -sS -o /dev/null parking; sleep 0.1; done"]
        END
        sleep 4; kubectl rollout restart deployment parking
  experiment:
    duration: 15s
  goals:
  - name: key
    expect: >-
      logs('client').contains('(7)') && deployment('parking').rolledOut
