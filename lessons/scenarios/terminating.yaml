apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: terminating}
spec:
  title: The nightly rebuild hangs
  description: >-
    Every night, a pipeline deletes the namespace shop on this test cluster, waits until it is gone and deploys it
    again. Tonight it keeps waiting, and every request from the testers fails. Unblock the pipeline, and leave none of
    the old objects behind. Change only what is needed, and give up no safeguard, setting or data for it.
  minutes: 8
  difficulty: 2
  knowledge: Commands
  cluster: {profile: 4, nodes: 2}
  params:
    held: {pick: "['settings', 'features']"}
  manifests: [storefront-namespace.yaml]
  traffic: [{name: users, to: svc/web.shop, rps: 2}]
  timeline:
  - name: add-finalizers
    at: 1s
    reveal: OnGoal
    do:
      kubectl: >-
        patch configmap/{{ held }} secret/session -n shop --type=merge -p '{"metadata": {
        "finalizers": ["backup.example.com/archive"],
        "annotations": {"backup.example.com/note": "The backup operator was uninstalled. No archive is needed."}}}'
  - name: delete-namespace
    at: 2s
    reveal: Always
    do: {delete: namespace/shop}
  - name: redeploy
    when: "!exists('Namespace', 'shop')"
    every: 10s
    reveal: Always
    do: {apply: storefront-namespace.yaml}
  - name: alert
    when: traffic('users').failed > 3
    do: {say: "Alert: requests to the shop are failing."}
  goals:
  - name: shop-rebuilt
    within: 15m
    stable: 10s
    points: 10
    expect: >-
      get('Namespace', 'shop').status.phase == 'Active' && endpoints('web', 'shop').ready >= 3
      && (objects('ConfigMap', '', 'shop') + objects('Secret', '', 'shop')) .filter(o,
      has(o.metadata.deletionTimestamp)).size() == 0
      && traffic('users', duration('3s')).success == 1
    preserve: {}
    test:
    - run: kubectl delete namespace shop --timeout=90s
      say: The shop is back, but tomorrow's rebuild would hang again.
    unless:
    - when: >-
        get('Namespace', 'shop').status.phase == 'Active'
        && (objects('ConfigMap', '', 'shop') + objects('Secret', '', 'shop'))
        .filter(o, has(o.metadata.deletionTimestamp)).size() > 0
      say: The namespace was forced out, but its old objects stayed in etcd and have reappeared. Remove them.
    - when: exists('Deployment', 'web')
      say: A copy in another namespace does not help. The testers call web.shop.
    - when: >-
        elapsed > duration('15s')
        && (objects('ConfigMap', '', 'shop') + objects('Secret', '', 'shop'))
        .filter(o, has(o.metadata.deletionTimestamp)).size() == 1
      say: One object is gone, but another still holds up the namespace.
    - when: "true"
      say: The pipeline has not rebuilt the shop yet.
  hints:
  - goal: shop-rebuilt
    after: 30s
    text: Read the conditions in kubectl get namespace shop -o yaml.
  - goal: shop-rebuilt
    after: 2m
    cost: 1
    text: kubectl get all omits many kinds. Read the metadata in kubectl get configmaps,secrets -n shop -o yaml.
  - goal: shop-rebuilt
    after: 4m
    cost: 3
    text: >-
      Remove the finalizer from both objects: kubectl patch KIND NAME -n shop --type=merge -p
      '{"metadata":{"finalizers":null}}'
  debrief: |
    **Cause.** A ConfigMap and a Secret had a finalizer from a backup operator that was no longer installed. The API
    server keeps a deleted object until its finalizers are removed, and a namespace stays `Terminating` until it is
    empty.

    **Diagnosis.**

    - `kubectl get namespace shop -o yaml` lists the remaining resources and finalizers in its conditions.
    - `kubectl get configmaps,secrets -n shop -o yaml` shows `deletionTimestamp` and `finalizers`.

    **Fix.** Remove the finalizer from both objects. That skips the cleanup it stood for, so first check whether its
    controller should be repaired instead. Do not clear the namespace's own finalizer: that leaves the objects in
    etcd.

    See [Finalizers](https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/).
