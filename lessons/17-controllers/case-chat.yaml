apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: chat}
spec:
  cluster: {profile: 7}
  timeline:
  - name: setup
    at: 0s
    do:
      run: |
        kubectl run chat-a --image=nginx:1.27 -l app=chat,tier=live,debug=true
        kubectl run chat-b --image=nginx:1.27 -l app=chat,tier=beta
        kubectl run old-server --image=nginx:1.27 -l app=chat,tier=live
  - {name: replicaset, at: 15s, do: {apply: case-chat-app.yaml}}
  experiment: {duration: 20s}
  goals:
  - name: answer
    expect: >-
      pods().size() == 3 && pods().filter(p, !has(p.object.metadata.ownerReferences)).map(p, p.name) == ['chat-b']
