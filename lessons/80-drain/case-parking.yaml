apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: parking}
spec:
  cluster: {profile: 7, nodes: 2}
  traffic: [{name: users, to: svc/pay, rps: 3, arrivals: even}]
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: pay}
      spec:
        replicas: 2
        selector: {matchLabels: {app: pay, tier: web}}
        template:
          metadata: {labels: {app: pay, tier: web}}
          spec:
            affinity:
              nodeAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                - weight: 100
                  preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-1]}]}
            containers:
            - name: pay
              image: orrery.dev/server:1
              env: [{name: START_SECONDS, value: "10"}]
              readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: pay}
      spec:
        selector: {app: pay}
        ports: [{port: 80, targetPort: 8080}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: signs}
      spec:
        replicas: 2
        selector: {matchLabels: {app: signs, tier: web}}
        template:
          metadata: {labels: {app: signs, tier: web}}
          spec:
            nodeSelector: {kubernetes.io/hostname: node-2}
            containers:
            - name: signs
              image: orrery.dev/server:1
  timeline:
  - name: change
    title: The change is applied
    at: 2s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {name: pay}
          spec:
            minAvailable: 1
            selector: {matchLabels: {tier: web}}
            unhealthyPodEvictionPolicy: AlwaysAllow
  - name: drain
    title: node-1 is drained
    at: 12s
    do:
      run: |-
        kubectl drain node-1 --ignore-daemonsets
  experiment:
    duration: 40s
    rows:
    - {label: Requests, requests: users}
    - {label: Pods of pay, pods: pay}
  goals:
  - name: key
    expect: >-
      traffic('users').failed > 20 && command('drain').exitCode == 0
