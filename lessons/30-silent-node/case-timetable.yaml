apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: timetable}
spec:
  cluster: {profile: 7}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: timetable}
      spec:
        replicas: 1
        selector: {matchLabels: {app: timetable}}
        template:
          metadata: {labels: {app: timetable}}
          spec:
            affinity:
              nodeAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                - {weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-2]}]}}
            tolerations:
            - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 30}
            - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 900}
            containers:
            - name: app
              image: orrery.dev/server:1
  timeline:
  - {name: crash, title: node-2 loses power, at: 1s, fault: {kind: NodeCrash, target: {names: [node-2]}}}
  experiment:
    duration: 62s
  goals:
  - name: key
    expect: >-
      'node.kubernetes.io/unreachable' in node('node-2').taints && pods().size() == 1 && pods()[0].node == 'node-2'
