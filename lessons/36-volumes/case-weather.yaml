apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: weather}
spec:
  cluster: {profile: 7}
  let:
    wind: file('app=station', '/tmp/wind').text.size() / 2
    rain: file('app=station', '/data/rain').text.size() / 2
  manifests:
  - name: weather.yaml
    text: |
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: disk}
      spec: {storageClassName: local, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /mnt/disk}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: rain}
      spec: {storageClassName: local, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: station}
      spec:
        replicas: 1
        selector: {matchLabels: {app: station}}
        template:
          metadata: {labels: {app: station}}
          spec:
            terminationGracePeriodSeconds: 1
            nodeSelector: {kubernetes.io/hostname: node-1}
            volumes: [{name: data, persistentVolumeClaim: {claimName: rain}}]
            containers:
            - name: station
              image: busybox:1.37
              command: [sh, -c, "while true; do echo 7 >> /tmp/wind; echo 0 >> /data/rain; sleep 1; done"]
              volumeMounts: [{name: data, mountPath: /data}]
  timeline:
  - {name: crash, title: The container crashes, at: 12s, fault: {kind: ContainerKill, target: {selector: app=station}}}
  - {name: replace, title: The Pod is replaced, at: 30s, do: {kubectl: "delete pods -l app=station"}}
  experiment:
    duration: 44s
    rows:
    - {label: Wind readings, value: wind}
    - {label: Rain readings, value: rain}
  goals:
  - name: key
    expect: >-
      wind < 16 && rain > 35
