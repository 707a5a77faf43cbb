apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: forum}
spec:
  cluster: {profile: 7}
  timeline:
  - name: setup
    at: 0s
    do:
      run: |
        kubectl run forum --image=nginx:1.27
        kubectl run checker --image=busybox:1.37 -- sh -c 'sleep 10; wget http://localhost:80; sleep 86400'
  experiment: {duration: 20s}
  goals:
  - name: answer
    expect: >-
      reaches('forum', 'localhost:80') && !reaches('checker', 'localhost:80')
