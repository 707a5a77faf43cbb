apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: archive}
spec:
  cluster: {profile: 7}
  manifests:
  - name: archive.yaml
    text: |
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: disk-a}
      spec: {storageClassName: fast, accessModes: [ReadWriteOnce], capacity: {storage: 100Gi}, hostPath: {path: /mnt/disk-a}}
      ---
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: disk-b}
      spec: {storageClassName: fast, accessModes: [ReadWriteOnce], capacity: {storage: 5Gi}, hostPath: {path: /mnt/disk-b}}
      ---
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: disk-c}
      spec: {storageClassName: slow, accessModes: [ReadWriteOnce], capacity: {storage: 40Gi}, hostPath: {path: /mnt/disk-c}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: letters}
      spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
  timeline:
  - name: deploy
    title: The application is deployed
    at: 0s
    do:
      apply:
        name: new.yaml
        text: |
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: {name: scans}
          spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
  experiment:
    duration: 5s
  goals:
  - name: key
    expect: >-
      get('pvc', 'scans').status.phase == 'Pending' && get('pvc', 'letters').spec.volumeName == 'disk-a'
      && get('pv', 'disk-c').status.phase == 'Available'
