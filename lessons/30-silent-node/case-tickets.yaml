apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: tickets}
spec:
  cluster: {profile: 7}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        kubectl cordon node-1 node-3
        kubectl apply -f - <<'END'
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: tickets}
        spec:
          replicas: 1
          selector: {matchLabels: {app: tickets}}
          template:
            metadata: {labels: {app: tickets}}
            spec:
              tolerations:
              - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 10}
              containers:
              - name: app
                image: orrery.dev/server:1
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: tickets}
        spec: {selector: {app: tickets}, ports: [{port: 80, targetPort: 8080}]}
        END
        sleep 1; kubectl uncordon node-1 node-3
  - {name: users, at: 6s, reveal: Never, do: {traffic: {name: users, to: svc/tickets, rps: 1}}}
  - {name: crash, title: node-2 loses power, at: 15s, fault: {kind: NodeCrash, target: {names: [node-2]}}}
  experiment:
    duration: 100s
    rows:
    - {label: Requests, requests: users}
    - {label: node-2, node: node-2}
    - {label: Pods on node-2, pods: tickets, onNode: node-2}
    - {label: Ready Pods on other nodes, value: "readyPods().filter(p, p.node != 'node-2').size()"}
  goals:
  - name: key
    expect: >-
      pods().filter(p, p.node == 'node-2' && p.terminating).size() == 1 && deployment('tickets').ready == 1
      && traffic('users').failed > 50 && traffic('users').failed < 75
