apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: canteen}
spec:
  cluster: {profile: 7}
  manifests:
  - name: canteen.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: menu}
      data: {today: Soup}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: screen}
      spec:
        replicas: 1
        selector: {matchLabels: {app: screen}}
        template:
          metadata: {labels: {app: screen}}
          spec:
            volumes: [{name: dishes, configMap: {name: menu}}]
            containers:
            - name: screen
              image: orrery.dev/server:1
              volumeMounts: [{name: dishes, mountPath: /menu/today, subPath: today}]
  timeline:
  - {name: edit, at: 0s, do: {patch: {object: configmap/menu, with: {data: {today: Curry}}}}}
  experiment:
    duration: 120s
  goals:
  - name: key
    expect: >-
      file('app=screen', '/menu/today').text == 'Soup' && get('ConfigMap', 'menu').data.today == 'Curry'
