apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: taxi}
spec:
  cluster: {profile: 7}
  timeline:
  - name: setup
    at: 0s
    do:
      run: |
        kubectl create namespace rides
        kubectl create deployment fares -n rides --image=nginx:1.27 --replicas=2
        kubectl create service clusterip fares --tcp=80
  experiment: {duration: 15s}
  goals:
  - name: answer
    expect: >-
      deployment('fares', 'rides').ready == 2 && endpoints('fares').ready == 0
