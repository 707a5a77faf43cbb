apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: policy}
spec:
  title: How long a change by hand lasts
  cluster:
    profile: 7
    nodes: 2
    addons: [argocd]
    repositories:
    - name: shop
      files:
        service.yaml: |
          apiVersion: v1
          kind: Service
          metadata:
            name: search
          spec: {selector: {app: search}, ports: [{port: 80, targetPort: 8080}]}
        search.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: search}
          spec:
            replicas: 2
            selector: {matchLabels: {app: search}}
            template:
              metadata: {labels: {app: search}}
              spec:
                containers:
                - {name: search, image: "orrery.dev/server:1"}
  diagram: {exclude: [argocd]}
  manifests: [policy-app.yaml]
  let:
    hasDrift: deployment('search').replicas != 2
  timeline:
  - {name: scale, title: You scale to four, at: 15s, do: {kubectl: scale deployment search --replicas=4}}
  - name: label
    title: Dana's unrelated commit
    at: 210s
    fault:
      kind: GitPush
      with:
        repository: shop
        author: Dana Lee <dana@example.com>
        message: Label the Service with its team
        file: service.yaml
        find: "metadata:\n"
        replacement: "metadata:\n  labels: {team: catalog}\n"
  experiment:
    duration: 250s
    settings:
      heal: {label: selfHeal, choices: [false, true]}
    solution: {heal: true}
    readouts:
    - {label: Drift, while: hasDrift, says: "Argo CD undoes your change after {}", goal: {atMost: 10}}
    rows:
    - {label: Replicas in the cluster, value: deployment('search').replicas, threshold: {label: In Git, value: 2}}
    - label: Argo CD's Application
      value: "get('Application', 'shop', 'argocd').status.sync.status"
      colors: {Synced: green, OutOfSync: amber}
  goals:
  - name: repaired
    title: Match Git again within ten seconds
    mode: Never
    expect: happened('scale') && since('scale') > duration('10s') && hasDrift
