apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: orchestra}
spec:
  cluster: {profile: 7, nodes: 2, provider: bare-metal}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        ssh node-1 'mkdir -p /srv/scores && echo Bolero > /srv/scores/index'
        ssh node-2 mkdir -p /srv/scores
        kubectl cordon node-2
        kubectl apply -f - <<'END'
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: scores}
        spec:
          accessModes: [ReadWriteOnce]
          resources: {requests: {storage: 1Gi}}
          storageClassName: local
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: library}
        spec:
          replicas: 1
          strategy: {type: Recreate}
          selector: {matchLabels: {app: library}}
          template:
            metadata: {labels: {app: library}}
            spec:
              volumes: [{name: data, persistentVolumeClaim: {claimName: scores}}]
              containers:
              - name: library
                image: orrery.dev/server:1
                volumeMounts: [{name: data, mountPath: /data}]
        END
  - name: change
    title: The change is applied
    at: 6s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: v1
          kind: PersistentVolume
          metadata: {name: scores}
          spec:
            storageClassName: local
            capacity: {storage: 10Gi}
            accessModes: [ReadWriteOnce]
            persistentVolumeReclaimPolicy: Retain
            local: {path: /srv/scores}
            nodeAffinity:
              required:
                nodeSelectorTerms:
                - matchExpressions:
                  - {key: kubernetes.io/hostname, operator: In, values: [node-1, node-2]}
  - name: drain
    title: node-1 is drained
    at: 40s
    do:
      run: |-
        kubectl uncordon node-2
        kubectl drain node-1 --ignore-daemonsets
  experiment:
    duration: 65s
    window: {from: 4s}
    rows:
    - {label: Pods of library, pods: library}
    - label: The Pod runs on
      value: >-
        readyPods('app=library')[0].node
    - label: The scores in its volume
      value: >-
        file('app=library', '/data/index').exists ? 'Present' : 'Missing'
      colors: {Present: green, Missing: red}
  goals:
  - name: key
    expect: >-
      readyPods('app=library')[0].node == 'node-2' && !file('app=library', '/data/index').exists
  - name: at-first
    mode: Eventually
    expect: >-
      file('app=library', '/data/index').exists
