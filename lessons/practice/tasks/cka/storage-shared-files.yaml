title: Share files between nodes
competencies: [A1.2, A1.1]
track: applications
minutes: 6
variables:
  size: [2Gi, 4Gi, 10Gi]
  path: [/uploads, /srv/media, /var/spool/app]
deployments:
- {name: writer, script: sleep infinity, pod: {nodeSelector: {kubernetes.io/hostname: node-1}, terminationGracePeriodSeconds: 1}}
- {name: reader, script: sleep infinity, pod: {nodeSelector: {kubernetes.io/hostname: node-2}, terminationGracePeriodSeconds: 1}}
text: >-
  The Deployments `writer` and `reader` must stay on their different nodes and see the same files in `<<path>>`. Give them one
  claim `files` of <<size>>, with an existing class and an access mode that support this. `reader` must not be able to change the files.
docs: ["https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes"]
let:
  writer: deployment('writer', '<<ns>>')
  reader: deployment('reader', '<<ns>>')
guard:
- expect: >-
    amount(get('pvc', 'files', '<<ns>>').status.capacity.storage) == amount('<<size>>')
    && get('pvc', 'files', '<<ns>>').spec.storageClassName == 'shared' && 'ReadWriteMany' in get('pvc', 'files', '<<ns>>').spec.accessModes
  say: The claim `files` must be bound, with <<size>> and a class and access mode that let several nodes write.
- expect: >-
    [writer, reader].all(w, w.rolledOut && w.podSpec.volumes.exists(v, v.persistentVolumeClaim.claimName == 'files'))
    && writer.pods.all(p, p.node == 'node-1') && reader.pods.all(p, p.node == 'node-2')
  say: Both Deployments must be ready on their own nodes, with the claim `files`.
checks:
- text: "`reader` sees what `writer` writes."
  points: 2
  test:
  - run: kubectl -n <<ns>> exec deployment/writer -c main -- touch <<path>>/orrery-test
    expect: file('app=reader:main', '<<path>>/orrery-test', '<<ns>>').exists
    say: A file that `writer` creates does not reach `reader`.
- text: "`reader` cannot write."
  test:
  - run: kubectl -n <<ns>> exec deployment/reader -c main -- touch <<path>>/orrery-test
    fails: true
    expect: output.contains('Read-only') || output.contains('denied')
    within: 0s
    say: The volume is not mounted read-only in `reader`.
hint: "`kubectl get storageclass` shows the drivers. A disk attaches to one node, and a file share to many."
explanation: A disk attaches to one node at a time. Pods on several nodes need `ReadWriteMany`, which the file shares of the class `shared` offer. That mode does not stop anyone from writing; `readOnly` on the mount does.
solution: |
  kubectl apply -f - <<EOF
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: files}
  spec: {storageClassName: shared, accessModes: [ReadWriteMany], resources: {requests: {storage: <<size>>}}}
  EOF
  volumes='volumes: [{name: files, persistentVolumeClaim: {claimName: files}}]'
  kubectl patch deployment writer -p "spec: {template: {spec: {$volumes, containers: [{name: main, volumeMounts: [{name: files, mountPath: <<path>>}]}]}}}"
  kubectl patch deployment reader -p "spec: {template: {spec: {$volumes, containers: [{name: main, volumeMounts: [{name: files, mountPath: <<path>>, readOnly: true}]}]}}}"
wrong:
- {why: Uses a disk, edit: {"shared, accessModes: [ReadWriteMany]": "standard, accessModes: [ReadWriteOnce]"}}
- {why: Lets both write, edit: {", readOnly: true": ""}}
- {why: Asks for access from one node, edit: {ReadWriteMany: ReadWriteOnce}}
right:
- {why: Adds a scratch volume, edit: {"volumes: [{": "volumes: [{name: scratch, emptyDir: {}}, {"}}
