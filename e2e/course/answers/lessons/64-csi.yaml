- goal: move
  valid: |
    other=$(kubectl get nodes -o name | grep node- | cut -d/ -f2 | grep -v $(kubectl get volumeattachments -o jsonpath='{.items[0].spec.nodeName}'))
    kubectl patch deployment journal -p "spec: {replicas: 1, strategy: {type: Recreate, rollingUpdate: null}, template: {spec: {nodeSelector: {kubernetes.io/hostname: $other}}}}"
- goal: grow
  wrong: |
    kubectl delete deployment journal; kubectl delete pvc journal
    echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: journal}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}}' | kubectl apply -f -; kubectl apply -f journal.yaml
  says: was deleted
- goal: claim
  wrong: |
    echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: journal}, spec: {selector: {matchLabels: {a: b}}, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}' | kubectl apply -f -
  says: The claim must ask for a 1Gi file system of the class
- goal: provision
  wrong: |
    sed 's#/data/log#/tmp/log#' journal.yaml | kubectl apply -f -
  says: A replacement Pod would not find the journal's files
- goal: move
  wrong: |
    kubectl drain $(kubectl get volumeattachments -o jsonpath='{.items[0].spec.nodeName}') --ignore-daemonsets; kubectl cordon node-1 node-2
  says: The other node is cordoned too
- goal: grow
  valid: |
    kubectl patch pv $(kubectl get pvc journal -o jsonpath='{.spec.volumeName}') -p 'spec: {persistentVolumeReclaimPolicy: Retain}'
    kubectl patch pvc journal -p 'spec: {resources: {requests: {storage: 2048Mi}}}'
- goal: retain
  wrong: |
    volume=$(kubectl get pvc journal -o jsonpath='{.spec.volumeName}')
    kubectl patch pv $volume -p 'spec: {persistentVolumeReclaimPolicy: Retain}'; kubectl delete deployment journal; kubectl delete pv/$volume pvc/journal
  says: No volume is left
- goal: retain
  wrong: |
    kubectl exec deployment/journal -- rm /data/log
    kubectl patch pv $(kubectl get pvc journal -o jsonpath='{.spec.volumeName}') -p 'spec: {persistentVolumeReclaimPolicy: Retain}'; kubectl delete deployment journal; kubectl delete pvc journal
  says: PersistentVolume pvc-a01cc981-0379-4788-b29f-e1f00c682336 has lost its file log
