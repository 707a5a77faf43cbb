apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: gallery}
spec:
  cluster: {profile: 4}
  manifests: [case-gallery-app.yaml]
  experiment: {duration: 5s}
  goals:
  - name: answer
    expect: >-
      file('gallery:resizer', '/out/owl.jpg').exists && !file('gallery:server', '/pictures/owl.jpg').exists
