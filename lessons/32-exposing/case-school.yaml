apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: school}
spec:
  cluster: {profile: 7}
  manifests:
  - name: school.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: grades}
      spec:
        replicas: 1
        selector: {matchLabels: {app: grades}}
        template:
          metadata: {labels: {app: grades}}
          spec:
            containers:
            - name: grades
              image: orrery.dev/server:1
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: lunch}
      spec:
        replicas: 1
        selector: {matchLabels: {app: lunch}}
        template:
          metadata: {labels: {app: lunch}}
          spec:
            containers:
            - name: lunch
              image: orrery.dev/server:1
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: timetable}
      spec:
        replicas: 1
        selector: {matchLabels: {app: timetable}}
        template:
          metadata: {labels: {app: timetable}}
          spec:
            containers:
            - name: timetable
              image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: grades}
      spec:
        selector: {app: grades}
        ports: [{port: 30900, targetPort: 8080}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: lunch}
      spec:
        type: NodePort
        selector: {app: lunch}
        ports: [{port: 80, targetPort: 8080, nodePort: 30420}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: timetable}
      spec:
        type: LoadBalancer
        # No controller serves this class, as on bare metal.
        loadBalancerClass: example.com/none
        selector: {app: timetable}
        ports: [{port: 80, targetPort: 8080, nodePort: 31500}]
  experiment:
    duration: 60s
  goals:
  - name: key
    expect: >-
      reaches('laptop', 'http://node-1:31500') && reaches('laptop', 'http://node-1:30420') && !reaches('laptop', 'node-1:30900')
