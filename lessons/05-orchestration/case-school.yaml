apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: school}
spec:
  cluster: {profile: 7}
  manifests: [case-school-app.yaml]
  timeline:
  - {name: loss, at: 1s, fault: {kind: SpotReclaim, target: {names: [node-2]}}}
  - {name: restart, at: 60s, fault: {kind: ContainerKill, target: {selector: app=lunch}}}
  experiment: {duration: 150s}
  goals:
  - name: there
    mode: Eventually
    expect: >-
      pods().filter(p, p.node == 'node-2').map(p, p.object.metadata.labels.app) == ['grades']
  - name: replaced
    expect: >-
      pods().size() == 3 && pods().all(p, p.ready && p.node != 'node-2')
