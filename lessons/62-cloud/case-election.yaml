apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: election}
spec:
  cluster: {profile: 7}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: results}
      spec:
        replicas: 2
        selector: {matchLabels: {app: results}}
        template:
          metadata: {labels: {app: results}}
          spec:
            containers:
            - name: results
              image: traefik/whoami:v1.10
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: results}
      spec:
        selector: {app: results}
        ports: [{port: 80, targetPort: 80}]
  timeline:
  - name: change
    title: The change is applied
    at: 1s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: v1
          kind: Service
          metadata: {name: results}
          spec:
            type: LoadBalancer
            externalTrafficPolicy: Local
            selector: {app: results}
            ports: [{port: 80, targetPort: 80}]
  - name: visitors
    title: Visitors arrive
    at: 45s
    do: {traffic: {name: users, to: svc/results, from: outside, rps: 4}}
  experiment:
    duration: 70s
    window: {from: 42s}
    rows:
    - {label: Requests, requests: users}
    - label: Health check of node-1
      value: >-
        http('laptop', 'http://node-1:' + string(get('Service', 'results').spec.healthCheckNodePort) + '/healthz').ok ? 'Passes' : 'Fails'
      colors: {Passes: green, Fails: grey}
    - label: Health check of node-2
      value: >-
        http('laptop', 'http://node-2:' + string(get('Service', 'results').spec.healthCheckNodePort) + '/healthz').ok ? 'Passes' : 'Fails'
      colors: {Passes: green, Fails: grey}
    - label: Health check of node-3
      value: >-
        http('laptop', 'http://node-3:' + string(get('Service', 'results').spec.healthCheckNodePort) + '/healthz').ok ? 'Passes' : 'Fails'
      colors: {Passes: green, Fails: grey}
  goals:
  - name: key
    expect: >-
      traffic('users').succeeded > 50 && traffic('users').failed == 0
  - name: address
    expect: >-
      http('laptop', 'http://' + get('Service',
      'results').status.loadBalancer.ingress[0].ip).body.contains('RemoteAddr: 10.0.8.10:')
