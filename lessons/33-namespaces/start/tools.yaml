# The controller behind the finalizer shop.example/uptime-monitor. It has been scaled to zero.
apiVersion: v1
kind: Namespace
metadata: {name: tools}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: uptime-monitor, namespace: tools}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: uptime-monitor}
rules: [{apiGroups: [""], resources: [services], verbs: [get, patch]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: uptime-monitor}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: uptime-monitor}
subjects: [{kind: ServiceAccount, name: uptime-monitor, namespace: tools}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: uptime-monitor, namespace: tools}
spec:
  replicas: 0
  selector: {matchLabels: {app: uptime-monitor}}
  template:
    metadata: {labels: {app: uptime-monitor}}
    spec:
      serviceAccountName: uptime-monitor
      terminationGracePeriodSeconds: 0
      containers:
      - name: uptime-monitor
        image: alpine/kubectl:1.36.0
        command:
        - sh
        - -c
        - |
          while true; do
            if kubectl get service web -n staging -o yaml --ignore-not-found | grep -q deletionTimestamp; then
              echo "Cancelled the alarm for staging/web. Removing its finalizer."
              kubectl patch service web -n staging --type=merge -p '{"metadata": {"finalizers": null} }'
            fi
            sleep 5
          done
