apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: delivery}
spec:
  title: When a change of a ConfigMap arrives
  cluster: {profile: 7}
  manifests: [delivery-app.yaml]
  let:
    seen: "use == 'variable' ? env('app=web').banner : file('app=web', '/config/banner').text"
  timeline:
  - name: change
    title: The ConfigMap changes
    at: 10s
    do: {kubectl: "patch configmap shop -p 'data: {banner: Winter sale}'"}
  experiment:
    duration: 130s
    settings:
      use: {label: delivery, choices: [variable, subPath, volume]}
    solution: {use: volume}
    readouts:
    - label: Time with the old value
      while: "seen != get('ConfigMap', 'shop').data.banner"
      says: {unfinished: The container keeps the old value, other: "The container gets the new value after {}"}
    rows:
    - {label: In the ConfigMap, value: "get('ConfigMap', 'shop').data.banner", colors: {Winter sale: green}}
    - label: The kubelet copies it
      value: "use == 'volume' ? 'Again, about every minute' : 'Only when the container starts'"
    - {label: In the container, value: seen, colors: {Winter sale: green}}
  goals:
  - {name: arrives, title: The running container gets the new value, expect: seen == 'Winter sale'}
