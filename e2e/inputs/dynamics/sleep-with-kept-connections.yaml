# A kept connection stays with its Pod through the preStop sleep. A server that then exits at once cuts the requests
# on it, and users who do not retry see that.
apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: sleep-with-kept-connections}
spec:
  title: A preStop sleep does not move open connections
  cluster: {profile: 5}
  traffic: [{name: users, to: svc/web, rps: 8, keepAlive: true, retry: none, timeout: 10s}]
  timeline:
  - {name: release, at: 5s, do: {kubectl: set env deployment/web VERSION=2}}
  - {name: end, at: 40s, do: {say: The measurement is over.}}
  goals:
  - {name: measured, expect: "happened('end')"}
  - {name: rolled-out, mode: AtEnd, expect: "deployment('web').rolledOut"}
  - {name: some-are-lost, mode: AtEnd, expect: "traffic('users').failed > 0"}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 3
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers:
            - name: web
              image: orrery.dev/server:2
              env:
              - {name: HEALTH_PATH, value: "/healthz"}
              - {name: LATENCY_MS, value: "1500"}
              - {name: SHUTDOWN, value: "abrupt"}
              readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 2}
              lifecycle: {preStop: {sleep: {seconds: 5}}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
