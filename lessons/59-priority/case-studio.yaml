apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: studio}
spec:
  cluster: {profile: 7, nodes: 1, nodeSize: {cpu: "2", memory: 4Gi}}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      apply:
        name: set-up.yaml
        text: |
          apiVersion: v1
          kind: Pod
          metadata: {name: scene-1, labels: {app: scene-1}}
          spec:
            restartPolicy: Never
            containers:
            - name: scene-1
              image: busybox:1.37
              command: [sleep, "20"]
              resources: {requests: {cpu: 800m}}
          ---
          apiVersion: v1
          kind: Pod
          metadata: {name: scene-2, labels: {app: scene-2}}
          spec:
            restartPolicy: Never
            containers:
            - name: scene-2
              image: busybox:1.37
              command: [sleep, "600"]
              resources: {requests: {cpu: 800m}}
  - name: waiting
    at: 3s
    reveal: Never
    do:
      apply:
        name: waiting.yaml
        text: |
          apiVersion: v1
          kind: Pod
          metadata: {name: credits, labels: {app: credits}}
          spec:
            restartPolicy: Never
            containers:
            - name: credits
              image: busybox:1.37
              command: [sleep, "600"]
              resources: {requests: {cpu: 800m}}
  - name: change
    title: The change is applied
    at: 10s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: scheduling.k8s.io/v1
          kind: PriorityClass
          metadata: {name: urgent}
          value: 1000000
          preemptionPolicy: Never
          ---
          apiVersion: v1
          kind: Pod
          metadata: {name: trailer, labels: {app: trailer}}
          spec:
            restartPolicy: Never
            priorityClassName: urgent
            containers:
            - name: trailer
              image: busybox:1.37
              command: [sleep, "600"]
              resources: {requests: {cpu: 800m}}
  experiment:
    duration: 40s
    window: {from: 6s}
    rows:
    - {label: scene-1, pods: scene-1}
    - {label: trailer, pods: trailer}
    - {label: credits, pods: credits}
  goals:
  - name: key
    expect: >-
      pod('trailer').ready && pod('credits').node == '' && pod('scene-1').phase == 'Succeeded' && pod('scene-2').ready
