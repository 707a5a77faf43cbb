apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: museum}
spec:
  cluster: {profile: 7}
  timeline:
  - name: setup
    at: 0s
    do:
      run: |
        kubectl create deployment guide --image=nginx:1.27
        kubectl create deployment maps --image=nginx:1.27 --replicas=2
        docker run -d --name tickets httpd:2.4
  experiment: {duration: 20s}
  goals:
  - name: answer
    expect: >-
      deployment('guide').ready == 1 && deployment('maps').ready == 2 && !exists('Deployment', 'tickets')
