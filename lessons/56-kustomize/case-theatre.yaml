apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: theatre}
spec:
  cluster: {profile: 7, nodes: 2}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        mkdir -p base preview
        cat > base/app.yaml <<'END'
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: booking}
        spec:
          replicas: 2
          selector: {matchLabels: {app: booking}}
          template:
            metadata: {labels: {app: booking}}
            spec:
              containers:
              - name: booking
                image: orrery.dev/server:1
                readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: booking}
        spec:
          selector: {app: booking}
          ports: [{port: 80, targetPort: 8080}]
        END
        cat > base/kustomization.yaml <<'END'
        resources: [app.yaml]
        END
        kubectl apply -k base
  - name: users
    at: 10s
    reveal: Never
    do: {traffic: {name: users, to: svc/booking, rps: 4}}
  - name: change
    title: The overlay is saved
    at: 11s
    do:
      run: |-
        cat > preview/kustomization.yaml <<'END'
        resources:
        - ../base
        namePrefix: preview-
        replicas:
        - {name: booking, count: 1}
        images:
        - {name: orrery.dev/server, newTag: "2"}
        END
  - name: apply
    title: The overlay is applied
    at: 16s
    do:
      run: |-
        kubectl apply -k preview
  experiment:
    duration: 45s
    window: {from: 12s}
    rows:
    - label: Endpoints of the customers' Service
      value: >-
        endpoints('booking').ready
  goals:
  - name: key
    expect: >-
      endpoints('booking').ready == 3 && deployment('booking').ready == 2 && endpoints('preview-booking').ready == 3
