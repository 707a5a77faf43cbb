apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: render}
spec:
  cluster: {profile: 7}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        kubectl label node node-2 gpu=large
        kubectl taint node node-2 team=film:NoSchedule
        cat > render.yaml <<'END'
        apiVersion: v1
        kind: Pod
        metadata: {name: render}
        spec:
          nodeSelector: {gpu: large}
          tolerations:
          - {key: team, value: audio, effect: NoSchedule}
          containers:
          - name: app
            image: orrery.dev/server:1
            resources: {requests: {cpu: 2}}
        END
        kubectl apply -f render.yaml
        sed 's/render/preview/; s/audio/film/; s/cpu: 2/cpu: 1/' render.yaml | kubectl apply -f -
  experiment:
    duration: 6s
  goals:
  - name: key
    expect: >-
      pod('render').node == '' && pod('preview').node == 'node-2'
