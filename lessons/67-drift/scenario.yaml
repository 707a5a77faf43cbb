apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: drift
spec:
  timeline:
  - name: login
    at: 0s
    reveal: Never
    do:
      run: >-
        argocd login argocd-server.argocd --insecure --username admin
        --password "$(argocd admin initial-password -n argocd | head -n 1)"
  - name: users
    when: "since('rush') > duration('0s')"
    do: {traffic: {name: users, to: svc/search, rps: 2}}
  - name: autoscaler
    when: "since('rush') > duration('2s')"
    fault:
      kind: GitPush
      with:
        repository: shop
        author: Dana Lee <dana@example.com>
        message: Scale search with its load
        files:
          autoscaler.yaml: |
            apiVersion: autoscaling/v2
            kind: HorizontalPodAutoscaler
            metadata:
              name: search
            spec:
              scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: search}
              minReplicas: 2
              maxReplicas: 4
              metrics:
              - type: Resource
                resource:
                  name: cpu
                  target: {type: Utilization, averageUtilization: 50}
