- goal: claim
  wrong: |
    kubectl patch pv disk-1 -p 'spec: {capacity: {storage: 20Gi}}'
    echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: orders}, spec: {storageClassName: local, accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}}' | kubectl create -f -
  says: disk-1 was changed
- goal: mount
  wrong: |
    kubectl patch deployment db -p 'spec: {template: {spec: {volumes: [{name: data, emptyDir: null, persistentVolumeClaim: {claimName: orders}}], containers: [{name: db, env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}], volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data, subPathExpr: "$(POD)"}]}]}}}'
  says: would not find the files
- goal: outlive
  wrong: |
    kubectl exec deploy/db -- psql -U shop -c 'insert into orders (items, cents) values (1, 100)'
  says: Replace the Pod
- goal: write
  wrong: |
    kubectl exec deploy/db -- touch /tmp/note
  says: has no order yet
- goal: lost
  wrong: |
    kubectl set image deployment/db db=nginx:1.27
  says: That image is another program
- goal: claim
  wrong: |
    echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: orders}, spec: {storageClassName: local, accessModes: [ReadWriteOnce], resources: {requests: {storage: 5m}}}}' | kubectl apply -f -
  says: claim asks for less than a megabyte
- goal: mount
  valid: |
    kubectl patch deployment db -p 'spec: {template: {spec: {nodeSelector: {kubernetes.io/hostname: node-2}, volumes: [{name: data, emptyDir: null, persistentVolumeClaim: {claimName: orders}}], containers: [{name: db, volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]}]}}}'
- goal: outlive
  wrong: |
    kubectl scale deployment db --replicas=2
  says: has not been deleted yet
- goal: mount
  valid: |
    kubectl get deployment db -o json | jq '.spec.template.spec |= (.volumes = [{name: "disk", persistentVolumeClaim: {claimName: "orders"}}] | .containers[0].volumeMounts[0].name = "disk")' | kubectl replace -f -
