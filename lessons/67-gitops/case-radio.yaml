apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: radio}
spec:
  cluster:
    profile: 7
    nodes: 1
    zones: 1
    addons: [argocd]
    repositories:
    - name: player
      clone: true
      webhooks: []
      files:
        player.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: player}
          spec:
            replicas: 2
            selector: {matchLabels: {app: player}}
            template:
              metadata: {labels: {app: player}}
              spec:
                containers:
                - name: player
                  image: orrery.dev/server:1
  manifests:
  - name: app.yaml
    text: |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: player, namespace: argocd}
      spec:
        project: default
        source: {repoURL: "https://git.example.com/player.git", targetRevision: main, path: .}
        destination: {server: "https://kubernetes.default.svc", namespace: default}
        syncPolicy: {automated: {}}
  timeline:
  - name: change
    title: The commit is pushed
    at: 5s
    do:
      run: |-
        cd player
        sed -i 's/server:1/server:2/' player.yaml
        git commit -qam 'Release version 2'
        git push -q
  experiment:
    duration: 200s
    rows:
    - label: Argo CD has
      value: >-
        get('Application', 'player', 'argocd').status.sync.revision == gitHead('player').id ? 'The latest commit' : 'An older commit'
      colors: {The latest commit: green, An older commit: amber}
    - label: Image of the Deployment
      value: >-
        deployment('player').containers[0].image
    - {label: Pods of player, pods: player}
  goals:
  - name: key
    expect: >-
      deployment('player').rolledOut && deployment('player').containers[0].image.endsWith(':2')
