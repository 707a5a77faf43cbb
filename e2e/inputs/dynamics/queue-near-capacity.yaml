# Independent users do not take turns. With random arrivals, one thread that is 90% busy has a p99 of about 1 s,
# against 0.12 s at 12%.
apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: queue-near-capacity}
spec:
  title: Latency rises before a server is full
  cluster: {profile: 6}
  traffic:
  - {name: busy, to: svc/busy, rps: 15, timeout: 30s}
  - {name: calm, to: svc/calm, rps: 2, timeout: 30s}
  timeline:
  - {name: end, at: 120s, do: {say: The measurement is over.}}
  goals:
  - {name: measured, expect: "happened('end')"}
  - {name: calm-is-quick, mode: AtEnd, expect: "traffic('calm').failed == 0 && traffic('calm').p99 < duration('300ms')"}
  - {name: busy-has-a-tail, mode: AtEnd, expect: "traffic('busy').p99 > duration('350ms')"}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: busy}
      spec:
        replicas: 1
        selector: {matchLabels: {app: busy}}
        template:
          metadata: {labels: {app: busy}}
          spec:
            containers:
            - name: busy
              image: orrery.dev/server:2
              env:
              - {name: CPU_MS, value: "60"}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: busy}
      spec: {selector: {app: busy}, ports: [{port: 80, targetPort: 8080}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: calm}
      spec:
        replicas: 1
        selector: {matchLabels: {app: calm}}
        template:
          metadata: {labels: {app: calm}}
          spec:
            containers:
            - name: calm
              image: orrery.dev/server:2
              env:
              - {name: CPU_MS, value: "60"}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: calm}
      spec: {selector: {app: calm}, ports: [{port: 80, targetPort: 8080}]}
