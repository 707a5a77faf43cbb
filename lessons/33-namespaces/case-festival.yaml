apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: festival}
spec:
  cluster: {profile: 7}
  timeline:
  - name: setup
    at: 0s
    do:
      run: |
        kubectl create namespace platform
        kubectl create deployment backup -n platform --image=alpine/kubectl:1.36.0 --replicas=0
        kubectl create deployment dns-sync -n platform --image=busybox:1.377
        kubectl create namespace summer
        kubectl create service clusterip lineup --tcp=80 -n summer
        kubectl patch service lineup -n summer --type=merge -p '{"metadata": {"finalizers": ["example.com/dns-sync"]} }'
        kubectl delete namespace summer --wait=false
  experiment: {duration: 25s}
  goals:
  - name: answer
    expect: >-
      get('Namespace', 'summer').status.phase == 'Terminating' && pods('app=dns-sync',
      'platform')[0].reason.contains('Image')
