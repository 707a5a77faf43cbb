title: Allow only one Pod to use a volume
competencies: [A1.2]
track: applications
minutes: 5
variables:
  size: [1Gi, 2Gi, 5Gi]
  path: [/var/lib/db, /data]
text: >-
  A database corrupts its files if two copies open them, even on one node. Create a claim `db` of <<size>> and the class
  `standard` that Kubernetes gives to only one Pod at a time. Mount it at `<<path>>` in a Pod `<<app>>` with the image `nginx:1.27`.
docs: ["https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes"]
let:
  database: pod('<<app>>', '<<ns>>')
  server: database.object.spec.containers.filter(c, sameImage(c.image, 'nginx:1.27'))[0]
  mounts: server.volumeMounts.filter(m, m.mountPath in ['<<path>>', '<<path>>/']).map(m, m.name)
  claimSpec: get('pvc', 'db', '<<ns>>').spec
guard:
- expect: claimSpec.storageClassName == 'standard' && amount(claimSpec.resources.requests.storage) == amount('<<size>>')
  say: The claim `db` must have <<size>> and the class `standard`.
- expect: has(get('pv', get('pvc', 'db', '<<ns>>').spec.volumeName).spec.csi) && !has(get('pvc', 'db', '<<ns>>').metadata.deletionTimestamp)
  say: The claim has no volume that its class has provisioned, or is being deleted.
checks:
- text: The Pod is ready and can write to the claim.
  expect: database.ready && database.object.spec.volumes.exists(v, v.name in mounts && v.persistentVolumeClaim.claimName == 'db')
  test:
  - run: kubectl -n <<ns>> exec <<app>> -c {{ server.name }} -- touch <<path>>/orrery-test
    say: The Pod cannot write to `<<path>>`.
- text: A second Pod cannot use the claim.
  expect: get('pvc', 'db', '<<ns>>').status.accessModes == ['ReadWriteOncePod']
hint: There are four access modes. `ReadWriteOnce` counts nodes, not Pods.
explanation: "`ReadWriteOnce` means one node, on which any number of Pods may mount the volume. `ReadWriteOncePod` means one Pod, and needs a CSI driver."
solution: |
  kubectl apply -f - <<EOF
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: db}
  spec: {storageClassName: standard, accessModes: [ReadWriteOncePod], resources: {requests: {storage: <<size>>}}}
  ---
  apiVersion: v1
  kind: Pod
  metadata: {name: <<app>>}
  spec:
    volumes: [{name: db, persistentVolumeClaim: {claimName: db}}]
    containers: [{name: main, image: "nginx:1.27", volumeMounts: [{name: db, mountPath: <<path>>}]}]
  EOF
wrong:
- {why: Limits it to one node, edit: {ReadWriteOncePod: ReadWriteOnce}}
- {why: Mounts it read-only, edit: {"mountPath: <<path>>": "mountPath: <<path>>, readOnly: true"}}
right:
- {why: Lists another container first, edit: {"containers: [": 'containers: [{name: idle, image: "busybox:1.37", command: [sleep, infinity]}, '}}
