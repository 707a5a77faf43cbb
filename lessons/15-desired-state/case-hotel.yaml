apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: hotel}
spec:
  cluster: {profile: 7}
  timeline:
  - name: setup
    at: 0s
    do:
      run: |
        kubectl create deployment booking --image=httpd:2.4 --replicas=2
        for tag in 2.4 24 2.44; do
          kubectl set image deployment/booking httpd=httpd:$tag
          kubectl annotate deployment booking --overwrite kubernetes.io/change-cause="image httpd:$tag"
          sleep 10
        done
  experiment: {duration: 40s}
  goals:
  - name: answer
    expect: >-
      objects('ReplicaSet').size() == 3 && !deployment('booking').rolledOut && deployment('booking').ready == 2
