# Users stand for client Pods on every worker, so those on the worker without an endpoint time out.
apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: local-policy-with-a-worker-left-out}
spec:
  cluster: {profile: 6, nodes: 3}
  traffic:
  - {name: inside, to: svc/agent, rps: 20}
  timeline:
  - {name: widen, at: 20s, do: {kubectl: "patch service agent -p '{\"spec\": {\"internalTrafficPolicy\": \"Cluster\"}}'"}}
  let:
    recent: traffic('inside', duration('10s'))
  goals:
  - {name: a-third-fails, expect: "elapsed > duration('15s') && elapsed < duration('20s') && recent.success > 0.55 && recent.success < 0.8", within: 20s}
  - {name: then-none, since: widen, within: 20s, expect: recent.success == 1.0}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: agent}
      spec:
        selector: {matchLabels: {app: agent}}
        template:
          metadata: {labels: {app: agent}}
          spec:
            tolerations: [{operator: Exists}]
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions: [{key: kubernetes.io/hostname, operator: NotIn, values: [node-2]}]
            containers:
            - {name: agent, image: "orrery.dev/server:2"}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: agent}
      spec: {internalTrafficPolicy: Local, selector: {app: agent}, ports: [{port: 80, targetPort: 8080}]}
