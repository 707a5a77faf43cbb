apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: forecast}
spec:
  cluster: {profile: 7}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        kubectl taint node node-3 only=archive:NoSchedule
        kubectl apply -f - <<'END'
        apiVersion: v1
        kind: Pod
        metadata: {name: alerts}
        spec:
          nodeSelector: {kubernetes.io/hostname: node-1}
          containers:
          - name: app
            image: orrery.dev/server:1
            resources: {requests: {cpu: 400m}}
        ---
        apiVersion: v1
        kind: Pod
        metadata: {name: maps}
        spec:
          nodeSelector: {kubernetes.io/hostname: node-1}
          containers:
          - name: app
            image: orrery.dev/server:1
            resources: {requests: {cpu: 400m}}
        ---
        apiVersion: v1
        kind: Pod
        metadata: {name: radar}
        spec:
          nodeSelector: {kubernetes.io/hostname: node-1}
          containers:
          - name: app
            image: orrery.dev/server:1
            resources: {requests: {cpu: 400m}}
        ---
        apiVersion: v1
        kind: Pod
        metadata: {name: model}
        spec:
          nodeSelector: {kubernetes.io/hostname: node-2}
          containers:
          - name: app
            image: orrery.dev/server:1
            resources: {requests: {cpu: 2500m}}
        END
        # The next Pod, in a namespace that the evidence does not list.
        kubectl create namespace answer; sleep 1
        kubectl apply -f - <<'END'
        apiVersion: v1
        kind: Pod
        metadata: {name: next, namespace: answer}
        spec:
          containers:
          - name: app
            image: orrery.dev/server:1
            resources: {requests: {cpu: 2}}
        END
  experiment:
    duration: 4s
  goals:
  - name: key
    expect: >-
      pod('next', 'answer').node == 'node-1' && pod('model').node == 'node-2'
