apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: takeaway}
spec:
  cluster:
    profile: 7
    nodes: 1
    zones: 1
    addons: [argocd]
    repositories:
    - name: orders
      clone: true
      files:
        settings.yaml: |
          apiVersion: v1
          kind: ConfigMap
          metadata: {name: settings}
          data:
            CALLS: http://kitchen/
        orders.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: orders}
          spec:
            replicas: 2
            selector: {matchLabels: {app: orders}}
            template:
              metadata: {labels: {app: orders}}
              spec:
                containers:
                - name: orders
                  image: orrery.dev/server:1
                  envFrom: [{configMapRef: {name: settings}}]
                  readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
          ---
          apiVersion: v1
          kind: Service
          metadata: {name: orders}
          spec:
            selector: {app: orders}
            ports: [{port: 80, targetPort: 8080}]
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: kitchen}
          spec:
            replicas: 1
            selector: {matchLabels: {app: kitchen}}
            template:
              metadata: {labels: {app: kitchen}}
              spec:
                containers:
                - name: kitchen
                  image: orrery.dev/server:1
          ---
          apiVersion: v1
          kind: Service
          metadata: {name: kitchen}
          spec:
            selector: {app: kitchen}
            ports: [{port: 80, targetPort: 8080}]
      commits:
      - message: Tidy the settings
        files:
          settings.yaml: |
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: settings}
            data:
              CALLS: http://kitchn/
  manifests:
  - name: app.yaml
    text: |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: orders, namespace: argocd}
      spec:
        project: default
        source: {repoURL: "https://git.example.com/orders.git", targetRevision: main, path: .}
        destination: {server: "https://kubernetes.default.svc", namespace: default}
        syncPolicy: {automated: {selfHeal: true}}
  timeline:
  - name: users
    at: 0s
    reveal: Never
    do: {traffic: {name: users, to: svc/orders, rps: 3}}
  - name: change
    title: The revert is pushed
    at: 15s
    do:
      run: |-
        cd orders
        git revert --no-edit HEAD
        git push -q
  experiment:
    duration: 60s
    window: {from: 2s}
    rows:
    - {label: Orders, requests: users}
    - label: The URL in the ConfigMap
      value: >-
        get('ConfigMap', 'settings').data.CALLS
    - label: The URL in the Pods
      value: >-
        env('app=orders').CALLS
    - label: Argo CD reports
      value: >-
        get('Application', 'orders', 'argocd').status.sync.status + ', ' + get('Application', 'orders', 'argocd').status.health.status
  goals:
  - name: key
    expect: >-
      get('ConfigMap', 'settings').data.CALLS == 'http://kitchen/' && traffic('users').succeeded == 0 &&
      get('Application', 'orders', 'argocd').status.sync.status == 'Synced' && get('Application', 'orders',
      'argocd').status.health.status == 'Healthy'
