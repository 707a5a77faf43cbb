title: A claim names a StorageClass that does not exist
level: 1
stage: schedule
symptoms: [release-stuck, site-down]
needs: [server]
variables:
  class: [nfs-client, efs, azurefile]
inject: |
  kubectl create -n <<namespace>> -f - <<'END'
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: uploads}
  spec: {storageClassName: <<class>>, accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
  END
release:
  container: {volumeMounts: [{name: uploads, mountPath: /uploads}]}
  pod: {volumes: [{name: uploads, persistentVolumeClaim: {claimName: uploads}}]}
evidence:
- {run: kubectl describe pods -n <<namespace>> -l app=<<name>> --show-events, shows: unbound immediate PersistentVolumeClaims}
- {run: kubectl describe pvc uploads -n <<namespace>>, shows: '"<<class>>" not found'}
repair: |
  kubectl replace --force -n <<namespace>> -f - <<'END'
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: uploads}
  spec: {storageClassName: shared, accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
  END
allow: [<<kind>>/<<name>> volumes:/uploads]
let:
  podSpec: workload('<<kind>>', '<<name>>', '<<namespace>>').podSpec
  claims: >-
    podSpec.volumes.filter(v, has(v.persistentVolumeClaim)).map(v, get('pvc', v.persistentVolumeClaim.claimName, '<<namespace>>').spec)
test:
- run: kubectl exec {{ workload('<<kind>>', '<<name>>', '<<namespace>>').pods[0].name }} -n <<namespace>> -- touch /uploads/orrery-test
  expect: workload('<<kind>>', '<<name>>', '<<namespace>>').pods.all(p, file(p.name, '/uploads/orrery-test', '<<namespace>>').exists)
  say: Every replica of <<name>> must be able to store files in `/uploads`, and see those of the others.
- expect: >-
    claims.exists(c, 'ReadWriteMany' in c.accessModes && amount(c.resources.requests.storage) >= amount('1G')
    && has(get('pv', c.volumeName).spec.csi))
  within: 0s
  say: The release needs 1Gi of persistent storage at `/uploads` that Pods on every node can share.
why: <<class>>
hints:
- The new Pods of <<name>> wait for a claim. Read `kubectl describe pvc -n <<namespace>>`.
- A claim's class cannot be changed. Create the claim again, with a class from `kubectl get storageclasses` that Pods on several nodes can share.
explanation: >-
  The claim `uploads` named the class `<<class>>`, from another cluster. Nothing provisioned a volume for it, and a Pod is
  not scheduled until its claims can be bound.
lesson: volumes
docs: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#class-1
