apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: config
spec:
  timeline:
  - name: winter
    when: "since('asked') > duration('0s')"
    do: {patch: {object: configmap/shop, with: {data: {banner: Winter sale}}}}
