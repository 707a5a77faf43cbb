apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: unbound}
spec:
  title: The new release never starts
  description: >-
    A release that lets customers upload photos replaces the shop's only Pod, and the new Pod stays Pending. Get it
    serving. Rolling back is not an option, and uploaded photos must outlive the Pod. Change only what is needed, and
    give up no safeguard, setting or data for it.
  minutes: 8
  difficulty: 2
  knowledge: Commands
  cluster: {profile: 4, nodes: 2}
  params:
    diskClass: {pick: "['local-ssd', 'local-nvme']"}
  manifests: [unbound-app.yaml]
  traffic: [{name: users, to: svc/web, rps: 2}]
  timeline:
  - name: prepare-disk
    at: 1s
    reveal: Never
    do: {patch: {object: pv/disk-1, with: {spec: {storageClassName: "{{ diskClass }}"}}}}
  - name: release
    at: 1s
    reveal: OnGoal
    do:
      kubectl: >-
        patch deployment web -p '{"spec": {"template": {"spec": {
        "volumes": [{"name": "uploads", "persistentVolumeClaim": {"claimName": "uploads"}}],
        "containers": [{"name": "web", "volumeMounts": [{"name": "uploads", "mountPath": "/uploads"}]}]}}}}'
  - name: alert
    when: traffic('users').failed > 3
    do: {say: "Alert: requests to the shop are failing."}
  let:
    web: deployment('web')
  goals:
  - name: release-serving
    within: 15m
    stable: 10s
    points: 10
    expect: >-
      web.rolledOut && traffic('users', duration('3s')).success == 1
      && web.podSpec.?volumes.orValue([]).exists(v, has(v.persistentVolumeClaim))
    preserve: {allow: [PersistentVolume/disk-1 spec]}
    test:
    - run: kubectl exec deployment/web -- sh -c 'echo photo > /uploads/test.jpg'
      say: The shop cannot write to /uploads.
    - run: kubectl delete pods -l app=web
      expect: file('app=web', '/uploads/test.jpg').exists
      within: 90s
      say: A photo in /uploads would be lost with its Pod. Mount the claim there.
    # A Pod whose volume is tied to the cordoned node stays Pending, and loses nothing.
    - run: kubectl cordon {{ pods('app=web')[0].node }} && kubectl delete pods -l app=web
      wait: 5s
      expect: pods('app=web').all(p, p.node == '') || file('app=web', '/uploads/test.jpg').exists
      within: 90s
      say: On another node, the Pod would find /uploads empty. A volume on one node's disk needs node affinity.
    - expect: web.podSpec.volumes.exists(v, amount(get('pvc', v.persistentVolumeClaim.claimName).status.capacity.storage) >= amount('5Gi'))
      within: 0s
      say: The volume is smaller than the 5Gi that the release asks for.
    unless:
    - when: "!exists('Deployment', 'web') || web.replicas < 1"
      say: The shop needs Deployment web with at least 1 replica.
    - when: >-
        elapsed > duration('5s') && !web.podSpec.?volumes.orValue([]).exists(v, has(v.persistentVolumeClaim)
        && web.containers[0].?volumeMounts.orValue([]).exists(m, m.name == v.name && m.mountPath == '/uploads'))
      say: Photos must outlive the Pod on any node. Mount a PersistentVolumeClaim at /uploads.
    - when: >-
        exists('StorageClass', 'fast') && !get('StorageClass', 'fast').provisioner.endsWith('.csi.orrery.dev')
        && objects('pvc').exists(c, c.status.phase == 'Pending')
      say: >-
        A StorageClass alone provides no storage. It needs a provisioner that runs in this cluster, or a matching
        volume.
    - when: "true"
      say: The new Pod is not serving yet.
  hints:
  - goal: release-serving
    after: 30s
    text: >-
      Read the scheduler's reason in kubectl describe pod NAME, then describe the object that the Pod is waiting for.
  - goal: release-serving
    after: 2m
    cost: 1
    text: Compare the STORAGECLASS column in kubectl get pvc,pv.
  - goal: release-serving
    after: 4m
    cost: 3
    text: >-
      A claim's class cannot be changed. Save the claim with kubectl get pvc uploads -o yaml > claim.yaml, give it the
      class of disk-1, delete the old claim and apply the file.
  debrief: |
    **Cause.** The claim `uploads` asked for the StorageClass `fast`, which this cluster does not have. A claim binds
    only to a PersistentVolume of the same class, so it stayed Pending, and the scheduler could not place the Pod.

    **Diagnosis.**

    - `kubectl describe pod NAME` reports an unbound PersistentVolumeClaim.
    - `kubectl get pvc,pv,storageclass` shows an available volume of another class.

    **Fix.** Recreate the claim with a class that exists: the volume's, or the default one, which provisions a disk.
    Or provide what it asks for: a volume of the class `fast`, or such a class with a working provisioner. Deleting
    this claim is safe because it was never bound. Deleting a bound claim can delete its data.

    Class names differ between clusters, so copied manifests often fail in this way.

    See [Persistent volumes](https://kubernetes.io/docs/concepts/storage/persistent-volumes/).
