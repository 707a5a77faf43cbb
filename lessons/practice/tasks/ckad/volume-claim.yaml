title: Keep data across Pods
competencies: [D1.4, A1.3]
track: basics
minutes: 6
variables:
  size: [1Gi, 3Gi, 5Gi]
  path: [/data, /var/lib/app, /srv/files]
deployments: [{name: <<app>>, image: "nginx:1.27"}]
text: The Deployment `<<app>>` must keep its files in `<<path>>` when its Pod is replaced. Store them on a new PersistentVolumeClaim `<<app>>-data` of <<size>>, with the class `standard` and the access mode `ReadWriteOnce`.
docs: [https://kubernetes.io/docs/concepts/storage/persistent-volumes/]
let:
  claimSpec: get('pvc', '<<app>>-data', '<<ns>>').spec
  app: deployment('<<app>>', '<<ns>>')
checks:
- text: The claim has that class, size and access mode.
  guard:
  - expect: exists('pvc', '<<app>>-data', '<<ns>>')
    say: The claim `<<app>>-data` is missing.
  expect: >-
    claimSpec.storageClassName == 'standard' && claimSpec.accessModes == ['ReadWriteOnce']
    && amount(claimSpec.resources.requests.storage) == amount('<<size>>')
    && (!has(claimSpec.volumeName) || has(get('pv', claimSpec.volumeName).spec.csi))
- text: A file in `<<path>>` is on the claim, and outlives the Pod.
  points: 2
  guard:
  - expect: get('pvc', '<<app>>-data', '<<ns>>').status.phase == 'Bound'
    say: The claim `<<app>>-data` is missing or not bound.
  expect: >-
    app.rolledOut && app.podSpec.volumes.exists(v, v.?persistentVolumeClaim.?claimName.orValue('') == '<<app>>-data'
    && app.containers[0].volumeMounts.exists(m, m.name == v.name && '<<path>>/'.startsWith(m.mountPath)))
  test:
  - run: kubectl -n <<ns>> exec deployment/<<app>> -- touch <<path>>/mark && kubectl -n <<ns>> delete pods --all
    expect: file('app=<<app>>', '<<path>>/mark', '<<ns>>').exists
    within: 90s
    say: The file is lost.
hint: "You need three things: the claim, a volume in the Pod template that names it, and a mount in the container."
explanation: The Pod names the claim under `volumes`, and the container mounts that volume. The class waits for the first Pod before it creates the disk.
solution:
- |
  kubectl apply -f - <<EOF
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: <<app>>-data}
  spec: {storageClassName: standard, accessModes: [ReadWriteOnce], resources: {requests: {storage: <<size>>}}}
  EOF
- |
  kubectl patch deployment <<app>> -p '
  spec:
    template:
      spec:
        volumes: [{name: data, persistentVolumeClaim: {claimName: <<app>>-data}}]
        containers: [{name: main, volumeMounts: [{name: data, mountPath: <<path>>}]}]'
- kubectl rollout status deployment <<app>>
wrong:
- {why: Mounts another path, edit: {"mountPath: <<path>>": "mountPath: /mnt"}}
- why: Keeps the files on the node
  edit:
    "volumes: [": "nodeSelector: {kubernetes.io/hostname: node-1}\n      volumes: [{name: host, hostPath: {path: /tmp/<<ns>>}}, "
    "mountPath: <<path>>": "mountPath: /mnt}, {name: host, mountPath: <<path>>"
right:
- why: Mounts a subdirectory of the claim
  edit: {"mountPath: <<path>>": "mountPath: <<path>>/, subPath: files"}
