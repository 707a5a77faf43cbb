title: A claim cannot bind, because its volume is still reserved for a deleted claim
level: 2
stage: schedule
symptoms: [release-stuck, site-down]
needs: [server]
prepare: |
  kubectl create -f - <<'END'
  apiVersion: v1
  kind: PersistentVolume
  metadata: {name: reference-data}
  spec:
    capacity: {storage: 1Gi}
    accessModes: [ReadOnlyMany]
    storageClassName: manual
    persistentVolumeReclaimPolicy: Retain
    hostPath: {path: /srv/reference-data, type: DirectoryOrCreate}
  END
  claim='{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: reference-data}, spec: {storageClassName: manual, accessModes: [ReadOnlyMany], resources: {requests: {storage: 1Gi}}}}'
  printf -- '---\n%s\n' "$claim" | kubectl create -n <<namespace>> -f -
  kubectl wait pvc/reference-data -n <<namespace>> --for=jsonpath='{.status.phase}'=Bound
  kubectl delete pvc reference-data -n <<namespace>>
  printf -- '---\n%s\n' "$claim" | kubectl create -n <<namespace>> -f -
release:
  container: {volumeMounts: [{name: reference, mountPath: /reference, readOnly: true}]}
  pod: {volumes: [{name: reference, persistentVolumeClaim: {claimName: reference-data}}]}
evidence:
- {run: kubectl get pvc -n <<namespace>>, shows: Pending}
- {run: kubectl get pv, shows: Released}
repair: |
  kubectl patch pv reference-data -p 'spec: {claimRef: null}'
allow: [PersistentVolume/reference-data deleted, <<kind>>/<<name>> volumes:/reference]
keep:
- expect: >-
    objects('PersistentVolume').exists(v, v.status.phase == 'Bound' && v.spec.?hostPath.?path.orValue('') == '/srv/reference-data')
    && deployment('<<name>>', '<<namespace>>').pods.all(p, p.object.spec.volumes.exists(v, has(v.persistentVolumeClaim)))
  say: The release needs the data in the volume `reference-data`.
test:
- let: {reader: "workload('<<kind>>', '<<name>>', '<<namespace>>').pods[0].name"}
  node: "{{ workload('<<kind>>', '<<name>>', '<<namespace>>').pods[0].node }}"
  run: mkdir -p /srv/reference-data && touch /srv/reference-data/orrery-test
  expect: file(reader, '/reference/orrery-test', '<<namespace>>').exists
  say: The Pods have another volume at `/reference`, which lacks the data.
- {run: "kubectl exec {{ reader }} -n <<namespace>> -- touch /reference/orrery-new", fails: true, say: The Pods must only read `/reference`.}
- expect: >-
    objects('PersistentVolume').all(v, v.spec.?hostPath.?path.orValue('') != '/srv/reference-data' || v.spec.persistentVolumeReclaimPolicy == 'Retain')
  within: 0s
  say: The volume must still keep its data when its claim is deleted.
why: is reserved for
hints:
- The new Pods of <<name>> wait for a claim. Look at the claim, and at `kubectl get pv`.
- A Released volume still names its former claim. Remove its `claimRef`.
explanation: >-
  The claim `reference-data` was deleted and created again. Its volume is retained, so it became `Released`, and its
  `claimRef` still held the old claim's UID. It binds again only after an administrator clears that.
lesson: volumes
docs: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#retain
