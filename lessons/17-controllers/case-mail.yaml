apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: mail}
spec:
  cluster: {profile: 7}
  timeline:
  - name: setup
    at: 0s
    do:
      run: |
        kubectl run relay --image=nginx:1.27 -l app=mail
        kubectl run mail-debug --image=nginx:1.27 -l app=debug
  - {name: replicaset, at: 15s, do: {apply: case-mail-app.yaml}}
  experiment: {duration: 20s}
  goals:
  - name: answer
    expect: >-
      pods().size() == 4 && pods().filter(p, !has(p.object.metadata.ownerReferences)).map(p, p.name) ==
      ['mail-debug']
