# The Ingress gets its address after a minute. A server at 110% load must not collect a queue in that time.
apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: streams-start-together}
spec:
  cluster: {profile: 6}
  addons: [ingress-nginx]
  traffic:
  - {name: inside, to: svc/web, rps: 10, arrivals: even}
  - {name: outside, to: ingress/web, path: /healthz, rps: 1}
  goals:
  - {name: measured, expect: "elapsed > duration('8s')"}
  - {name: starts-empty, mode: AtEnd, expect: "traffic('inside').succeeded > 40 && traffic('inside').failed == 0"}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec:
        containers:
        - name: web
          image: orrery.dev/server:2
          env: [{name: CPU_MS, value: "110"}, {name: HEALTH_PATH, value: /healthz}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: web}
      spec:
        ingressClassName: nginx
        defaultBackend: {service: {name: web, port: {number: 80}}}
