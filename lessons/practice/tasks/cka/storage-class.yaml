title: Create a StorageClass
competencies: [A1.1]
track: applications
minutes: 4
variables:
  like: [{class: standard, driver: disk.csi.orrery.dev}, {class: shared, driver: file.csi.orrery.dev}]
  reclaim: [{policy: Retain, words: kept}, {policy: Delete, words: deleted}]
  binding: [{mode: Immediate, words: as soon as a claim exists}, {mode: WaitForFirstConsumer, words: only when a Pod needs them}]
  growth: [{allowed: true, words: can}, {allowed: false, words: cannot}]
text: >-
  Create a StorageClass `<<ns>>-data` that uses the same driver as the class `<<like.class>>`. Its volumes are created
  <<binding.words>>, <<growth.words>> be expanded, and are <<reclaim.words>> when their claim is deleted. It must not be a default class.
docs: [https://kubernetes.io/docs/concepts/storage/storage-classes/]
let:
  storageClass: get('StorageClass', '<<ns>>-data')
guard:
- expect: >-
    storageClass.provisioner == '<<like.driver>>'
    && !storageClass.metadata.?annotations.orValue({}).exists(key, value, key.matches('^storageclass([.]beta)?[.]kubernetes[.]io/is-default-class$')
    && value == 'true')
  say: The class is missing, has another provisioner than `<<like.class>>`, or is a default class.
checks:
- text: Volumes are created <<binding.words>>.
  expect: get('StorageClass', '<<ns>>-data').volumeBindingMode == '<<binding.mode>>'
  test:
  - run: |
      kubectl -n <<ns>> create -f - <<EOF
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: orrery-new}
      spec: {storageClassName: <<ns>>-data, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi} } }
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: orrery-new}
      spec:
        volumes: [{name: data, persistentVolumeClaim: {claimName: orrery-new} }]
        containers: [{name: main, image: "orrery.dev/server:1", volumeMounts: [{name: data, mountPath: /data}]}]
      EOF
    expect: pods('', '<<ns>>').exists(p, p.name == 'orrery-new' && p.ready)
    within: 1m
    say: A Pod with a claim of the class does not start.
- text: Volumes <<growth.words>> be expanded, and are <<reclaim.words>> when their claim is deleted.
  expect: >-
    storageClass.reclaimPolicy == '<<reclaim.policy>>'
    && storageClass.?allowVolumeExpansion.orValue(false) == <<growth.allowed>>
hint: Start from `kubectl get storageclass <<like.class>> -o yaml`, and look up the fields with `kubectl explain storageclass`.
explanation: "`kubectl get storageclass` shows each provisioner. The defaults are `Delete`, `Immediate` and no expansion. The provisioner, reclaim policy and binding mode cannot be changed later."
solution: |
  kubectl apply -f - <<EOF
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: <<ns>>-data}
  provisioner: <<like.driver>>
  reclaimPolicy: <<reclaim.policy>>
  volumeBindingMode: <<binding.mode>>
  allowVolumeExpansion: <<growth.allowed>>
  EOF
wrong:
- {why: Names no real driver, edit: {<<like.driver>>: kubernetes.io/no-provisioner}}
- why: Is a default class by the beta annotation
  run: |
    echo '{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: <<ns>>-data, annotations: {storageclass.beta.kubernetes.io/is-default-class: "true"}}, provisioner: <<like.driver>>, reclaimPolicy: <<reclaim.policy>>, volumeBindingMode: <<binding.mode>>, allowVolumeExpansion: <<growth.allowed>>}' | kubectl create -f -
- why: Allows only a zone without nodes
  edit: {"reclaimPolicy:": "allowedTopologies: [{matchLabelExpressions: [{key: topology.kubernetes.io/zone, values: [nowhere]}]}]\nreclaimPolicy:"}
right:
- why: Copies the existing class
  run: |
    kubectl get sc <<like.class>> -o json | jq '.metadata = {name: "<<ns>>-data", annotations: {"storageclass.kubernetes.io/is-default-class": "false"}} | .reclaimPolicy = "<<reclaim.policy>>" | .volumeBindingMode = "<<binding.mode>>" | .allowVolumeExpansion = <<growth.allowed>>' | kubectl create -f -
