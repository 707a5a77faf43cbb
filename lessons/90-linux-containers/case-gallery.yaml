apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: gallery}
spec:
  cluster: {profile: 7, nodes: 1}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata: {name: gallery}
      spec:
        containers:
        - {name: cache, image: "redis:7"}
        - {name: timer, image: "busybox:1.37", command: [sleep, "86400"]}
  experiment:
    duration: 2s
  goals:
  - name: key
    expect: >-
      pod('gallery').ready && pods().size() == 1
