apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: scores}
spec:
  cluster: {profile: 7}
  manifests: [case-scores-app.yaml]
  experiment: {duration: 5s}
  goals:
  - name: answer
    expect: >-
      file('scores:fetcher', '/tmp/scores.json').exists && !file('scores:server', '/data/scores.json').exists
