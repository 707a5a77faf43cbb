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
  says: exactly two Pods
