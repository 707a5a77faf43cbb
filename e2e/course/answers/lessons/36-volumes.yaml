- goal: claim
  wrong: |
    kubectl patch pv disk-1 -p 'spec: {capacity: {storage: 20Gi}}'
    echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: notes}, spec: {storageClassName: local, accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}}' | kubectl create -f -
  says: disk-1 was changed
- goal: mount
  wrong: |
    kubectl patch deployment notes -p 'spec: {template: {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: notes}}], containers: [{name: app, env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}], volumeMounts: [{name: data, mountPath: /data, subPathExpr: "$(POD)"}]}]}}}'
  says: would not find the files
- goal: outlive
  wrong: |
    old=$(kubectl get events --field-selector reason=Killing -o jsonpath='{.items[0].involvedObject.name}')
    kubectl exec deploy/notes -- sh -c "echo $old >> /data/history"
  says: Replace the Pod
