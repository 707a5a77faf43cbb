apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: insurer}
spec:
  cluster: {profile: 7, nodes: 1}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: sync}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: sync}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
      subjects:
      - {kind: ServiceAccount, name: sync, namespace: default}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: sync}
      spec:
        replicas: 1
        selector: {matchLabels: {app: sync}}
        template:
          metadata: {labels: {app: sync}}
          spec:
            serviceAccountName: sync
            containers:
            - name: sync
              image: orrery.dev/server:1
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        kubectl create token sync --duration=720h > leaked.jwt
        kubectl exec deployment/sync -- cat /var/run/secrets/kubernetes.io/serviceaccount/token > mounted.jwt
        kubectl config set-credentials leaked --token=$(cat leaked.jwt)
        kubectl config set-credentials mounted --token=$(cat mounted.jwt)
  - name: change
    title: The change is applied
    at: 4s
    do:
      run: |-
        kubectl rollout restart deployment sync
  experiment:
    duration: 30s
  goals:
  - name: key
    test:
    - run: kubectl --kubeconfig ~/.kube/config.learner --user leaked get configmaps
    - {run: kubectl --kubeconfig ~/.kube/config.learner --user mounted get configmaps, fails: true}
    expect: >-
      deployment('sync').rolledOut && pods().size() == 1 && deployment('sync').object.status.observedGeneration == 2
