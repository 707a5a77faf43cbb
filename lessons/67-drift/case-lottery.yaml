apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: lottery}
spec:
  cluster:
    profile: 7
    nodes: 1
    zones: 1
    addons: [argocd]
    repositories:
    - name: draw
      clone: true
      files:
        draw.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: draw, labels: {team: web}}
          spec:
            selector: {matchLabels: {app: draw}}
            template:
              metadata: {labels: {app: draw}}
              spec:
                containers:
                - name: draw
                  image: orrery.dev/server:1
  manifests:
  - name: app.yaml
    text: |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: draw, namespace: argocd}
      spec:
        project: default
        source: {repoURL: "https://git.example.com/draw.git", targetRevision: main, path: .}
        destination: {server: "https://kubernetes.default.svc", namespace: default}
        syncPolicy: {automated: {selfHeal: true}}
  timeline:
  - name: change
    title: The change is applied
    at: 5s
    do:
      run: |-
        kubectl scale deployment draw --replicas=5
  - name: push
    title: A colleague pushes a label
    at: 30s
    do:
      run: |-
        cd draw
        sed -i 's/team: web/team: games/' draw.yaml
        git commit -qam 'Move to the games team'
        git push -q
  experiment:
    duration: 55s
    rows:
    - {label: Pods of draw, pods: draw}
    - label: Argo CD reports
      value: >-
        get('Application', 'draw', 'argocd').status.sync.status + ', ' + get('Application', 'draw', 'argocd').status.health.status
  goals:
  - name: key
    expect: >-
      deployment('draw').ready == 5 && deployment('draw').object.metadata.labels.team == 'games' && get('Application',
      'draw', 'argocd').status.sync.status == 'Synced'
