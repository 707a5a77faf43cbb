apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: config
spec:
  timeline:
  - name: winter
    when: "since('asked') > duration('0s')"
    do: {patch: {object: configmap/shop, with: {data: {banner: Winter sale}}}}
  - name: rotated
    reveal: Never
    when: "since('refreshed') > duration('0s')"
    do:
      run: kubectl -n shop-data exec deployment/db -- psql -U shop -c "ALTER USER shop PASSWORD 'comet-tail-42'"
  openWhen: reaches('laptop', 'http://node-1:30080')
