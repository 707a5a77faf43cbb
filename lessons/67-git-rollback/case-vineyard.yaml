apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: vineyard}
spec:
  cluster:
    profile: 7
    nodes: 1
    zones: 1
    addons: [argocd]
    repositories:
    - name: harvest
      clone: true
      files:
        claim.yaml: |
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: {name: data}
          spec:
            accessModes: [ReadWriteOnce]
            resources: {requests: {storage: 1Gi}}
        log.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: log}
          spec:
            replicas: 1
            strategy: {type: Recreate}
            selector: {matchLabels: {app: log}}
            template:
              metadata: {labels: {app: log}}
              spec:
                volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
                containers:
                - name: log
                  image: orrery.dev/server:1
                  volumeMounts: [{name: data, mountPath: /data}]
  manifests:
  - name: app.yaml
    text: |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: harvest, namespace: argocd}
      spec:
        project: default
        source: {repoURL: "https://git.example.com/harvest.git", targetRevision: main, path: .}
        destination: {server: "https://kubernetes.default.svc", namespace: default}
        syncPolicy: {automated: {prune: true}}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        kubectl exec deployment/log -- sh -c 'echo Riesling > /data/records'
  - name: change
    title: The commit is pushed
    at: 10s
    do:
      run: |-
        cd harvest
        sed -i 's/name: data}$/name: harvest-records}/' claim.yaml
        sed -i 's/claimName: data/claimName: harvest-records/' log.yaml
        git commit -qam 'Name the claim after its contents'
        git push -q
  - name: revert
    title: The commit is reverted
    at: 50s
    do:
      run: |-
        cd ~/harvest
        git revert --no-edit HEAD
        git push -q
  experiment:
    duration: 95s
    window: {from: 3s}
    rows:
    - label: The claim in use
      value: >-
        readyPods('app=log')[0].object.spec.volumes[0].persistentVolumeClaim.claimName
    - label: The records
      value: >-
        file('app=log', '/data/records').exists ? 'Present' : 'Missing'
      colors: {Present: green, Missing: red}
    - {label: Pods of log, pods: log}
  goals:
  - name: key
    expect: >-
      deployment('log').rolledOut && exists('PersistentVolumeClaim', 'data') && !file('app=log',
      '/data/records').exists && objects('PersistentVolume').size() == 1
  - name: at-first
    mode: Eventually
    expect: >-
      file('app=log', '/data/records').exists
