apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: delivery}
spec:
  title: When a change of a ConfigMap arrives
  cluster: {profile: 4}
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
      use: {label: Used as, choices: [variable, subPath, volume]}
    solution: {use: volume}
    plots:
    - {label: ConfigMap, value: "get('ConfigMap', 'shop').data.banner"}
    - {label: In the container, value: seen}
    readouts:
    - {label: Out of date, while: "seen != get('ConfigMap', 'shop').data.banner"}
  goals:
  - {name: arrives, title: The running container gets the new value, expect: seen == 'Winter sale'}
