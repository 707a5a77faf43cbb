apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: parish}
spec:
  cluster: {profile: 7, nodes: 1}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: v1
      kind: Namespace
      metadata: {name: parish}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: site, namespace: parish}
      spec:
        replicas: 2
        selector: {matchLabels: {app: site}}
        template:
          metadata: {labels: {app: site}}
          spec:
            containers:
            - name: site
              image: nginx:1.27
  timeline:
  - name: change
    title: The change is applied
    at: 3s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: v1
          kind: Namespace
          metadata: {name: parish, labels: {pod-security.kubernetes.io/enforce: baseline, pod-security.kubernetes.io/enforce-version: latest, pod-security.kubernetes.io/warn: restricted}}
  - name: restart
    title: The site is restarted
    at: 10s
    do:
      run: |-
        kubectl rollout restart deployment site -n parish
  experiment:
    duration: 25s
  goals:
  - name: key
    test:
    - {run: kubectl run tool -n parish --image=busybox:1.37 --privileged, fails: true, expect: "output.contains('baseline')"}
    expect: >-
      deployment('site', 'parish').rolledOut && deployment('site', 'parish').object.status.observedGeneration == 2
