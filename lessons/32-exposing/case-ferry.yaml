apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: ferry}
spec:
  cluster: {profile: 7}
  traffic: [{name: kiosk, to: "node-1:30500", rps: 1}]
  manifests:
  - name: ferry.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: tickets}
      spec:
        replicas: 1
        selector: {matchLabels: {app: tickets}}
        template:
          metadata: {labels: {app: tickets}}
          spec:
            nodeSelector: {kubernetes.io/hostname: node-2}
            containers:
            - name: tickets
              image: orrery.dev/server:1
              readinessProbe: {httpGet: {port: 8080}, periodSeconds: 1}
              lifecycle: {preStop: {sleep: {seconds: 2}}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: tickets}
      spec:
        type: NodePort
        selector: {app: tickets}
        ports: [{port: 80, targetPort: 8080, nodePort: 30500}]
  timeline:
  - {name: release, title: A release, at: 3s, do: {kubectl: "rollout restart deployment tickets"}}
  - {name: crash, title: node-1 stops, at: 22s, fault: {kind: NodeCrash, target: {names: [node-1]}}}
  experiment:
    duration: 60s
    rows:
    - {label: Requests, requests: kiosk}
    - {label: Pods on node-2, pods: tickets}
  goals:
  - name: key
    expect: >-
      deployment('tickets').rolledOut && traffic('kiosk').succeeded > 17 && traffic('kiosk', duration('30s')).succeeded == 0
