apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: photos}
spec:
  cluster: {profile: 7}
  manifests:
  - name: photos.yaml
    text: |
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: disk}
      spec: {storageClassName: local, accessModes: [ReadWriteOnce], capacity: {storage: 5Gi}, hostPath: {path: /mnt/disk}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: pictures}
      spec: {storageClassName: local, accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: gallery}
      spec:
        replicas: 1
        selector: {matchLabels: {app: gallery}}
        template:
          metadata: {labels: {app: gallery}}
          spec:
            volumes: [{name: files, emptyDir: {}}, {name: store, persistentVolumeClaim: {claimName: pictures}}]
            containers:
            - name: gallery
              image: orrery.dev/server:1
              volumeMounts: [{name: store, mountPath: /srv/thumbnails}, {name: files, mountPath: /srv/uploads}]
  experiment:
    duration: 2s
  goals:
  - name: key
    expect: >-
      get('pvc', 'pictures').status.phase == 'Bound' && deployment('gallery').podSpec.volumes.exists(v, v.name == 'files' && has(v.emptyDir))
