- {goal: fits, wrong: kubectl set resources deployment web --requests=cpu=1m, says: A web server needs 500m}
- goal: landed
  wrong: |
    node=$(kubectl get nodes -l disk=fast -o jsonpath='{.items[0].metadata.name}')
    kubectl run db --image=postgres:17 --env=POSTGRES_PASSWORD=secret -l app=db --overrides='{"spec": {"nodeName": "'$node'", "nodeSelector": {"disk": "fast"}}}'
  says: would not place this Pod
- goal: landed
  wrong: |
    kubectl run db --image=postgres:17 --env=POSTGRES_PASSWORD=secret -l app=db --overrides='{"spec": {"tolerations": [{"operator": "Exists"}], "affinity": {"nodeAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 100, "preference": {"matchExpressions": [{"key": "disk", "operator": "Exists"}]}}]}}}}'
  says: allow other nodes too
- goal: fits
  valid: |
    kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: web, resources: {requests: null, limits: {cpu: 500m}}}]}}}'
- goal: landed
  wrong: |
    kubectl run db --image=postgres:17 -l app=db --overrides='{"spec": {"nodeSelector": {"disk": "fast"}, "tolerations": [{"key": "only", "operator": "Exists"}]}}' -- sleep 9999
  says: own command
- goal: fits
  valid: |
    kubectl patch deployment web -p 'spec: {template: {spec: {resources: {requests: {cpu: 500m}}, containers: [{name: web, resources: null}]}}}'
- goal: fits
  valid: |
    kubectl patch deployment web -p 'spec: {strategy: {type: Recreate, rollingUpdate: null}}'; kubectl set resources deployment web --requests=cpu=1500m
- goal: fits
  wrong: |
    for p in $(kubectl get pods -o name); do kubectl patch $p --subresource=resize -p 'spec: {containers: [{name: web, resources: {requests: {cpu: 500m}}}]}'; done
  says: ready again after its Pods are replaced
- goal: landed
  wrong: |
    kubectl taint node $(kubectl get nodes -l disk=fast -o jsonpath='{.items[0].metadata.name}') only=me:NoSchedule --overwrite; echo '{apiVersion: v1, kind: Pod, metadata: {name: db, labels: {app: db}}, spec: {nodeSelector: {disk: fast}, tolerations: [{key: only, value: me}], containers: [{name: db, image: "postgres:17", env: [{name: POSTGRES_PASSWORD, value: secret}]}]}}' | kubectl apply -f -
  says: The node must stay reserved
- goal: landed
  wrong: |
    echo '{apiVersion: v1, kind: Pod, metadata: {name: db, labels: {app: db}}, spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: NotIn, values: ['$(kubectl get nodes -l '!disk' -o jsonpath='{range .items[*]}{.metadata.name},{end}')']}]}]}}}, tolerations: [{key: only, operator: Exists}], containers: [{name: db, image: "postgres:17", env: [{name: POSTGRES_PASSWORD, value: secret}]}]}}' | kubectl apply -f -
  says: but its rules allow other nodes too
- goal: fits
  valid: |
    kubectl set resources deployment web --requests=cpu=500m; kubectl scale deployment web --replicas=6
- goal: landed
  valid: |
    echo '{apiVersion: v1, kind: Pod, metadata: {name: db, labels: {app: db}}, spec: {nodeSelector: {disk: fast}, tolerations: [{key: only, value: database}], containers: [{name: db, image: "postgres:17", resources: {requests: {cpu: 2}}, env: [{name: POSTGRES_PASSWORD, value: secret}]}]}}' | kubectl apply -f -
