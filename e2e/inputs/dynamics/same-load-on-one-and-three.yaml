# Each Pod is 90% busy in both groups, so their tails are alike. One Pod must not look several times faster than
# three.
apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: same-load-on-one-and-three}
spec:
  title: One Pod is no faster than three at the same load each
  cluster: {profile: 6}
  traffic:
  - {name: one, to: svc/one, rps: 15, timeout: 30s}
  - {name: three, to: svc/three, rps: 45, timeout: 30s}
  timeline:
  - {name: end, at: 120s, do: {say: The measurement is over.}}
  goals:
  - {name: measured, expect: "happened('end')"}
  - name: alike
    mode: AtEnd
    let: {one: "traffic('one').p99"}
    expect: one + one + one + one + one > traffic('three').p99
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: one}
      spec:
        replicas: 1
        selector: {matchLabels: {app: one}}
        template:
          metadata: {labels: {app: one}}
          spec:
            containers:
            - name: one
              image: orrery.dev/server:2
              env:
              - {name: CPU_MS, value: "60"}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: one}
      spec: {selector: {app: one}, ports: [{port: 80, targetPort: 8080}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: three}
      spec:
        replicas: 3
        selector: {matchLabels: {app: three}}
        template:
          metadata: {labels: {app: three}}
          spec:
            containers:
            - name: three
              image: orrery.dev/server:2
              env:
              - {name: CPU_MS, value: "60"}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: three}
      spec: {selector: {app: three}, ports: [{port: 80, targetPort: 8080}]}
