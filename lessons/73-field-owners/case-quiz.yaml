apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: quiz}
spec:
  cluster: {profile: 7, nodes: 2}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        cat > quiz.yaml <<'END'
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: quiz}
        spec:
          replicas: 2
          selector: {matchLabels: {app: quiz}}
          template:
            metadata: {labels: {app: quiz}}
            spec:
              containers:
              - name: quiz
                image: orrery.dev/server:1
        END
        kubectl apply --server-side --field-manager=pipeline -f quiz.yaml
        kubectl scale deployment quiz --replicas=4
  - name: change
    title: The file is edited
    at: 12s
    do:
      run: |-
        sed -i '/replicas:/d' quiz.yaml
  - name: pipeline
    title: The pipeline runs
    at: 18s
    do:
      run: |-
        kubectl apply --server-side --field-manager=pipeline -f quiz.yaml
  experiment:
    duration: 30s
    window: {from: 9s}
    rows:
    - {label: Pods of quiz, pods: quiz}
    - label: Owner of replicas
      value: >-
        deployment('quiz').object.metadata.managedFields.filter(m, m.fieldsV1[?'f:spec'][?'f:replicas'].hasValue()).map(m, m.manager).join(', ')
  goals:
  - name: key
    expect: >-
      command('pipeline').exitCode == 0 && deployment('quiz').ready == 4
