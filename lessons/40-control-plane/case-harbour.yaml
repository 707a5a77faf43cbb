apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: harbour}
spec:
  cluster: {profile: 7, provider: bare-metal, nodes: 1}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    fault: {kind: APIUnavailable}
  - name: change
    title: The change is applied
    at: 8s
    do:
      run:
        node: node-1
        line: |-
          cat > /etc/kubernetes/manifests/notice.yaml <<'END'
          apiVersion: v1
          kind: Pod
          metadata: {name: notice, labels: {app: notice}}
          spec:
            hostNetwork: true
            containers:
            - name: notice
              image: orrery.dev/server:1
              env: [{name: TEXT, value: "Back at noon"}]
          END
  experiment:
    duration: 35s
    window: {from: 5s}
    rows:
    - label: API server
      value: >-
        reaches('node/node-1', 'control-plane:6443') ? 'Answers' : 'Down'
      colors: {Down: red, Answers: green}
    - label: The page on node-1
      value: >-
        reaches('laptop', 'http://node-1:8080') ? 'Answers' : 'No answer'
      colors: {No answer: grey, Answers: green}
  goals:
  - name: key
    expect: >-
      reaches('laptop', 'http://node-1:8080') && !reaches('node/node-1', 'control-plane:6443') && !exists('Pod',
      'notice-node-1')
