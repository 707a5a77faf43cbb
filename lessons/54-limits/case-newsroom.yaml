apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: newsroom}
spec:
  cluster: {profile: 7}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata: {name: archive}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-1}
        containers:
        - name: app
          image: polinux/stress
          command: [stress, --vm, "1", --vm-bytes, 4500M, --vm-hang, "0"]
          resources: {requests: {memory: 5000Mi}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: comments}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-1}
        containers:
        - name: app
          image: polinux/stress
          command: [stress, --vm, "1", --vm-bytes, 200M, --vm-hang, "0"]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: photos}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-1}
        containers:
        - name: app
          image: polinux/stress
          command: [stress, --vm, "1", --vm-bytes, 2000M, --vm-hang, "0"]
          resources: {requests: {memory: 500Mi}}
  experiment:
    duration: 32s
  goals:
  - name: key
    expect: >-
      readyPods().size() == 3 && pods().all(p, p.node == 'node-1')
