apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: scans}
spec:
  cluster: {profile: 7}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        kubectl apply -f - <<'END'
        apiVersion: v1
        kind: Pod
        metadata: {name: scans}
        spec:
          nodeSelector: {kubernetes.io/hostname: node-1}
          containers:
          - name: app
            image: polinux/stress
            command: [stress, --vm, "1", --vm-bytes, 400M, --vm-hang, "0"]
            resources: {requests: {cpu: 100m, memory: 64Mi}, limits: {cpu: 1, memory: 256Mi}}
        END
  experiment:
    duration: 25s
  goals:
  - name: key
    expect: >-
      pod('scans').object.status.containerStatuses[0].lastState.terminated.reason == 'OOMKilled'
