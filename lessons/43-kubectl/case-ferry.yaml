apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: ferry}
spec:
  cluster: {profile: 7}
  timeline:
  - name: file
    at: 0s
    reveal: Never
    do:
      run:
        line: cat > ferry.yaml
        stdin: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: ferry
            namespace: harbour
          spec:
            replicas: 2
            selector:
              matchLabels:
                app: ferry
            template:
              metadata:
                labels:
                  app: ferry
              spec:
                containers:
                - name: ferry
                  image: nginx:1.27
  - {name: namespace, at: 1s, do: {kubectl: create namespace harbour}}
  experiment: {duration: 5s}
  goals:
  - name: answer
    expect: >-
      exists('Namespace', 'harbour') && yaml(file('laptop', 'ferry.yaml').text)[0].metadata['namespace'] ==
      'harbour'
