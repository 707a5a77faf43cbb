apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: clinic}
spec:
  cluster: {profile: 7}
  timeline:
  - name: setup
    at: 0s
    do:
      run: |
        kubectl create namespace live
        kubectl create namespace training
        for each in default live training; do
          kubectl run records -n $each --image=orrery.dev/server:1 --env=TEXT=$each -l app=records
          kubectl expose pod records -n $each --port=80 --target-port=8080
        done
        kubectl run portal -n training --image=nginx:1.27
  experiment: {duration: 20s}
  goals:
  - name: answer
    expect: >-
      http('portal', 'http://records', 'training').body.contains('training')
