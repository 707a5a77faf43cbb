- goal: move
  valid: |
    other=$(kubectl get nodes -o name | grep node- | cut -d/ -f2 | grep -v $(kubectl get volumeattachments -o jsonpath='{.items[0].spec.nodeName}'))
    kubectl patch deployment journal -p "spec: {replicas: 1, strategy: {type: Recreate, rollingUpdate: null}, template: {spec: {nodeSelector: {kubernetes.io/hostname: $other}}}}"
- goal: grow
  wrong: |
    kubectl delete deployment journal; kubectl delete pvc journal
    echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: journal}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}}' | kubectl apply -f -; kubectl apply -f journal.yaml
  says: was deleted
