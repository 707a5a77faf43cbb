apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: grades}
spec:
  cluster: {profile: 7}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata: {name: grades}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-3}
        containers:
        - name: app
          image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: portal}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-1}
        containers:
        - name: app
          image: orrery.dev/server:1
  timeline:
  - {name: stop, at: 0s, reveal: Never, fault: {kind: KubeletDown, target: {names: [node-3]}}}
  experiment:
    duration: 58s
  goals:
  - name: key
    expect: >-
      node('node-3').ready == 'Unknown' && pod('grades').node == 'node-3'
