- {goal: fits, wrong: kubectl set resources deployment report --requests=cpu=1m, says: A report needs 500m}
- goal: landed
  wrong: |
    node=$(kubectl get nodes -l disk=fast -o jsonpath='{.items[0].metadata.name}')
    kubectl run database --image=postgres:17 --env=POSTGRES_PASSWORD=secret -l app=database --overrides='{"spec": {"nodeName": "'$node'", "nodeSelector": {"disk": "fast"}}}'
  says: would not place this Pod
- goal: landed
  wrong: |
    kubectl run database --image=postgres:17 --env=POSTGRES_PASSWORD=secret -l app=database --overrides='{"spec": {"tolerations": [{"operator": "Exists"}], "affinity": {"nodeAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 100, "preference": {"matchExpressions": [{"key": "disk", "operator": "Exists"}]}}]}}}}'
  says: allow other nodes too
- goal: fits
  valid: |
    kubectl patch deployment report -p 'spec: {template: {spec: {containers: [{name: report, resources: {requests: null, limits: {cpu: 500m}}}]}}}'
- goal: landed
  wrong: |
    kubectl run database --image=postgres:17 -l app=database --overrides='{"spec": {"nodeSelector": {"disk": "fast"}, "tolerations": [{"key": "only", "operator": "Exists"}]}}' -- sleep 9999
  says: own command
- goal: bound
  before: "follow until unscheduled\nstop control-plane/kube-scheduler\n"
  wrong: |
    node=$(kubectl get nodes -l disk=fast -o jsonpath='{.items[0].metadata.name}'); kubectl delete pod manual
    kubectl run manual --image=nginx:1.27 --overrides='{"spec": {"nodeName": "'$node'"}}'
  says: created with a nodeName
