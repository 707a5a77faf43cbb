apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: quiz}
spec:
  cluster: {profile: 7}
  timeline:
  - name: file
    at: 0s
    reveal: Never
    do:
      run:
        line: cat > quiz.yaml
        stdin: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: quiz
            namespace: default
          spec:
            replicas: 2
            selector:
              matchLabels:
                app: quiz
            template:
              metadata:
                labels:
                  app: quiz
              spec:
                containers:
                - name: quiz
                  image: nginx:1.27
  - name: scale
    at: 1s
    do:
      run: |
        kubectl apply -f quiz.yaml && kubectl scale deployment quiz --replicas=6
        kubectl apply -f quiz.yaml --dry-run=server -o jsonpath='{.spec.replicas}' > result
  experiment: {duration: 15s}
  goals:
  - name: answer
    expect: >-
      deployment('quiz').ready == 6 && file('laptop', 'result').text == '2'
