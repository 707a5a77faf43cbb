apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: pool}
spec:
  cluster: {profile: 7}
  manifests:
  - name: pool.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: hours}
      data: {closes: "18:00"}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: site}
      spec:
        replicas: 1
        selector: {matchLabels: {app: site}}
        template:
          metadata: {labels: {app: site}}
          spec:
            containers:
            - name: site
              image: orrery.dev/server:1
              env: [{name: CLOSES, valueFrom: {configMapKeyRef: {name: hours, key: closes}}}]
  timeline:
  - {name: edit, at: 20s, do: {patch: {object: configmap/hours, with: {data: {closes: "21:00"}}}}}
  - {name: scale, at: 40s, do: {kubectl: "scale deployment site --replicas=2"}}
  experiment:
    duration: 60s
  goals:
  - name: key
    expect: >-
      pods('app=site').map(p, env(p.name).CLOSES).distinct().size() == 2
