apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: bakery}
spec:
  cluster: {profile: 7, nodes: 1}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        cat > ovens.yaml <<'END'
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: ovens}
        spec:
          replicas: 2
          selector: {matchLabels: {app: ovens}}
          template:
            metadata: {labels: {app: oven}}
            spec:
              containers:
              - name: ovens
                image: orrery.dev/server:1
        END
  experiment:
    duration: 2s
  goals:
  - name: key
    test:
    - {run: kubectl apply -f ovens.yaml --dry-run=server, fails: true, expect: "output.contains('does not match')"}
    - run: kubectl apply -f ovens.yaml --dry-run=client -o yaml
    - run: kubectl create -f ovens.yaml --dry-run=client
    expect: >-
      !exists('Deployment', 'ovens')
