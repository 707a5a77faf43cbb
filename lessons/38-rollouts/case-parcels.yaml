apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: parcels}
spec:
  cluster: {profile: 7}
  manifests:
  - name: parcels.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: tracking}
      spec:
        replicas: 4
        selector: {matchLabels: {app: tracking}}
        template:
          metadata: {labels: {app: tracking}}
          spec:
            containers:
            - name: tracking
              image: nginx:1.27
  timeline:
  - {name: release, at: 15s, do: {kubectl: "set image deployment/tracking tracking=nginx:1.91"}}
  experiment:
    duration: 60s
  goals:
  - name: key
    expect: >-
      deployment('tracking').ready == 3 && pods('app=tracking').filter(p, p.phase == 'Pending').size() == 2
