apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: radio}
spec:
  cluster: {profile: 7}
  timeline:
  - name: setup
    at: 0s
    do:
      run: |
        kubectl create deployment player --image=nginx:1.27 --replicas=2
  experiment: {duration: 20s}
  goals:
  - name: answer
    expect: >-
      deployment('player').replicas == 2 && nodes().all(n, n.ready == 'True')
