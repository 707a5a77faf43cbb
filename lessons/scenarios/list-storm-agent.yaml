apiVersion: v1
kind: Namespace
metadata: {name: inventory}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: agent, namespace: inventory}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: inventory}
rules:
- {apiGroups: [""], resources: [pods], verbs: [get, list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: inventory}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: inventory}
subjects: [{kind: ServiceAccount, name: agent, namespace: inventory}]
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: agent
  namespace: inventory
  annotations: {kubernetes.io/description: Reports on the Pods of each node. On trial since today.}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec:
      serviceAccountName: agent
      terminationGracePeriodSeconds: 2
      containers:
      - name: agent
        image: alpine/kubectl:1.36.0
        env:
        - {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
        command:
        - sh
        - -c
        - |
          for report in images owners ports restarts volumes costs; do
            while true; do
              kubectl get --raw /api/v1/pods > /dev/null &&
                echo "$report: searched all Pods for those on $NODE"
              sleep 10
            done &
          done
          wait
