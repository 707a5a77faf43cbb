- goal: recovered
  wrong: |
    kubectl delete pv ssd; sed '/nodeAffinity/,$d; s/local: /hostPath: /' ssd.yaml | kubectl apply -f -
    kubectl cordon node-1; kubectl delete pods -l app=gallery; sleep 30; kubectl uncordon node-1
  says: needs node affinity
- goal: offered
  wrong: |
    echo '{apiVersion: v1, kind: PersistentVolume, metadata: {name: ssd}, spec: {storageClassName: local-ssd, capacity: {storage: 10Gi}, accessModes: [ReadWriteOnce], local: {path: /mnt/ssd}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-2]}]}]}}}}' | kubectl apply -f -
  says: The volume must state the size of the disk
- goal: offered
  wrong: |
    echo '{apiVersion: v1, kind: PersistentVolume, metadata: {name: ssd}, spec: {storageClassName: local-ssd, capacity: {storage: 50Gi}, accessModes: [ReadWriteOnce], local: {path: /mnt/ssd}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: NotIn, values: [node-1]}]}]}}}}' | kubectl apply -f -
  says: The Pod can be scheduled to a node that does not have
- goal: archived
  wrong: |
    echo '{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: local-hdd}, provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}' | kubectl apply -f -
    echo '{apiVersion: v1, kind: PersistentVolume, metadata: {name: hdd}, spec: {storageClassName: local-hdd, capacity: {storage: 500Gi}, accessModes: [ReadWriteOnce], local: {path: /mnt/hdd}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: NotIn, values: [node-2]}]}]}}}}' | kubectl apply -f -
  says: The Pod can be scheduled to a node that does not have
- goal: archived
  wrong: |
    echo '{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: local-hdd}, provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}' | kubectl apply -f -
    echo '{apiVersion: v1, kind: PersistentVolume, metadata: {name: big}, spec: {storageClassName: local-hdd, capacity: {storage: 500Gi}, accessModes: [ReadWriteOnce], local: {path: /mnt/hdd}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: NotIn, values: [node-2, control-plane]}]}]}}}}' | kubectl apply -f -
  says: The Pod can be scheduled to a node that does not have
