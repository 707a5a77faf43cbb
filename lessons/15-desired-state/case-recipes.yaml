apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: recipes}
spec:
  cluster: {profile: 7}
  timeline:
  - name: setup
    at: 0s
    do:
      run: |
        kubectl create deployment recipes --image=httpd:2.4 --replicas=3
  - {name: release, at: 50s, do: {kubectl: "set image deployment/recipes httpd=httpd:2.44"}}
  - {name: undo, at: 58s, do: {kubectl: rollout undo deployment/recipes}}
  experiment: {duration: 70s}
  goals:
  - name: answer
    expect: >-
      deployment('recipes').rolledOut && objects('ReplicaSet').size() == 2 &&
      sameImage(deployment('recipes').containers[0].image, 'httpd:2.4')
