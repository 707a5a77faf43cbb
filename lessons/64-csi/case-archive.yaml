apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: archive}
spec:
  cluster: {profile: 7, zones: 1, nodes: 1}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: photos}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: archive}
      spec:
        replicas: 1
        strategy: {type: Recreate}
        selector: {matchLabels: {app: archive}}
        template:
          metadata: {labels: {app: archive}}
          spec:
            volumes: [{name: data, persistentVolumeClaim: {claimName: photos}}]
            containers:
            - name: archive
              image: orrery.dev/server:1
              volumeMounts: [{name: data, mountPath: /data}]
  timeline:
  - name: change
    title: The change is applied
    at: 5s
    do:
      run: |-
        kubectl patch pv $(kubectl get pvc photos -o jsonpath='{.spec.volumeName}') -p '{"spec": {"capacity": {"storage": "5Gi"}}}'
  experiment:
    duration: 60s
    rows:
    - label: Capacity in the PersistentVolume
      value: >-
        objects('PersistentVolume')[0].spec.capacity.storage
    - label: Capacity that the claim has
      value: >-
        get('PersistentVolumeClaim', 'photos').status.capacity.storage
  goals:
  - name: key
    expect: >-
      get('PersistentVolumeClaim', 'photos').status.capacity.storage == '1Gi' && get('PersistentVolumeClaim',
      'photos').status.phase == 'Bound' && objects('PersistentVolume').size() == 1
