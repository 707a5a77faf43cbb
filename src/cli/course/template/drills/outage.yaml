apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: outage}
spec:
  title: The website refuses connections
  description: Users cannot reach the Service `web`. Find out why, and repair it.
  minutes: 5
  cluster: {profile: 7}
  knowledge: Commands # the diagram shows only what the student has listed
  manifests: [web.yaml]
  traffic: [{name: users, to: svc/web, rps: 1}]
  timeline:
  - name: mistake
    at: 5s
    do: {kubectl: set selector service web app=website}
    reveal: OnGoal
  goals:
  - name: served
    title: Requests succeed again
    points: 10
    since: mistake
    within: 10m
    stable: 10s
    expect: traffic('users', duration('10s')).success >= 0.99
  hints:
  - text: Compare the Service's selector with the labels of the Pods.
  debrief: The Service's selector matched no Pod, so the Service had no endpoints.
