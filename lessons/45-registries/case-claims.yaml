apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: claims}
spec:
  cluster:
    profile: 7
    images:
    - {name: "registry.internal/claims:4", from: "nginx:1.27-alpine", credentials: {username: ci, password: example-password}}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        kubectl create namespace staging
        kubectl create secret docker-registry registry -n staging --docker-server=registry.internal --docker-username=ci --docker-password=example-password
        cat > claims.yaml <<'END'
        apiVersion: v1
        kind: Pod
        metadata: {name: claims}
        spec:
          imagePullSecrets: [{name: registry}]
          containers:
          - name: app
            image: registry.internal/claims:4
        END
        kubectl apply -f claims.yaml
        sleep 1; kubectl apply -f claims.yaml -n staging
  experiment:
    duration: 10s
  goals:
  - name: key
    expect: >-
      pod('claims').reason.contains('Image') && pod('claims', 'staging').ready
