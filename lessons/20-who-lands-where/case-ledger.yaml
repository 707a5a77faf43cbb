apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: ledger}
spec:
  cluster: {profile: 7}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        kubectl label node node-3 vault=main
        kubectl taint node node-3 only=ledger:NoSchedule
        kubectl apply -f - <<'END'
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: ledger}
        spec:
          replicas: 3
          selector: {matchLabels: {app: ledger}}
          template:
            metadata: {labels: {app: ledger}}
            spec:
              tolerations: [{key: only, value: ledger, effect: NoSchedule}]
              containers:
              - name: app
                image: orrery.dev/server:1
        END
  experiment:
    duration: 5s
  goals:
  - name: key
    expect: >-
      pods().exists(p, p.node == 'node-3') && pods().exists(p, p.node == 'node-1')
