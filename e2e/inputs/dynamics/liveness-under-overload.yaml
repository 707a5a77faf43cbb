# The one thread is many seconds behind. A health check waits in the same line, times out, and the kubelet restarts
# the container.
apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: liveness-under-overload}
spec:
  title: A liveness probe kills an overloaded server
  cluster: {profile: 6}
  traffic: [{name: users, to: svc/web, rps: 30}]
  timeline:
  - {name: end, at: 90s, do: {say: The measurement is over.}}
  goals:
  - {name: measured, expect: "happened('end')"}
  - {name: overloaded, mode: AtEnd, expect: "traffic('users').success < 0.8"}
  - {name: restarted, mode: AtEnd, expect: "pods('app=web').exists(p, p.restarts > 0)"}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers:
            - name: web
              image: orrery.dev/server:2
              env:
              - {name: HEALTH_PATH, value: "/healthz"}
              - {name: CPU_MS, value: "100"}
              livenessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 5}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
