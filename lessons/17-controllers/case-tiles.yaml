apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: tiles}
spec:
  cluster: {profile: 7}
  timeline:
  - name: setup
    at: 0s
    do:
      run: |
        kubectl run load-test --image=httpd:2.4 -l app=tiles
        kubectl run tiles-import --image=httpd:2.4 -l app=import
  - {name: replicaset, at: 15s, do: {apply: case-tiles-app.yaml}}
  experiment: {duration: 30s}
  goals:
  - name: answer
    expect: >-
      workload('ReplicaSet', 'tiles').ready == 3 && workload('ReplicaSet', 'tiles').pods.exists(p, p.name ==
      'load-test')
