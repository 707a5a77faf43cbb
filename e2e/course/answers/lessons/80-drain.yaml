- goal: first
  wrong: |
    kubectl cordon node-1
    kubectl delete pods -l app=web
    sleep 5
    kubectl label namespace default orrery.dev/below-budget-
  says: Fewer than two
- goal: first
  wrong: |
    kubectl drain node-1 --ignore-daemonsets; kubectl patch pdb web -p 'spec: {minAvailable: 3}'
  says: allows an eviction
- goal: budget
  wrong: |
    echo '{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec: {selector: {}, maxUnavailable: 1}}' | kubectl apply -f -
  says: The budget would also count the Pods of other workloads
- goal: first
  valid: |
    kubectl scale deployment web --replicas=4; kubectl patch pdb web -p 'spec: {minAvailable: 3}'; kubectl drain node-1 --ignore-daemonsets
- goal: second
  wrong: |
    kubectl patch deployment/web -p 'spec: {template: {spec: {tolerations: [{key: node.kubernetes.io/unschedulable, operator: Exists}]}}}'
    kubectl rollout status deployment web; kubectl drain node-2 --ignore-daemonsets --force --delete-emptydir-data --timeout=60s
  says: Both workers are cordoned
- goal: finish
  valid: |
    kubectl patch deployment web -p 'spec: {template: {spec: {affinity: null}}}'; kubectl patch node node-2 -p 'spec: {unschedulable: null}'
