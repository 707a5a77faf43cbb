- goal: shrunk
  wrong: |
    kubectl patch deployment thumbnails -p '{spec: {template: {metadata: {annotations: {cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: cache, cluster-autoscaler.kubernetes.io/safe-to-evict: "false"}}}}}'
    for n in $(kubectl get nodes -o name | grep -v -e control-plane -e 'node-1$'); do kubectl drain $n --ignore-daemonsets --delete-emptydir-data; kubectl delete $n; done
  says: check the annotation's name
- goal: shrunk
  valid: |
    kubectl patch deployment thumbnails --type=json -p '[{"op":"remove","path":"/spec/template/spec/volumes"},{"op":"remove","path":"/spec/template/spec/containers/0/volumeMounts"}]'
- goal: shrunk
  wrong: |
    kubectl patch deployment thumbnails -p '{spec: {template: {metadata: {annotations: {cluster-autoscaler.kubernetes.io/safe-to-evict: "true"}}}}}'
    for n in $(kubectl get nodes -o name | grep -v -e control-plane -e 'node-1$'); do kubectl drain $n --ignore-daemonsets --delete-emptydir-data; kubectl delete $n; done
  says: You deleted a Node yourself
