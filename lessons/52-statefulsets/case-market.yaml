apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: market}
spec:
  cluster: {profile: 7, nodes: 2}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata: {name: ledger}
      spec:
        clusterIP: None
        selector: {app: ledger}
        ports: [{port: 8080}]
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: ledger}
      spec:
        replicas: 3
        serviceName: ledger
        podManagementPolicy: Parallel
        selector: {matchLabels: {app: ledger}}
        template:
          metadata: {labels: {app: ledger}}
          spec:
            containers:
            - name: ledger
              image: orrery.dev/server:1
              readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: till}
      spec:
        replicas: 1
        selector: {matchLabels: {app: till}}
        template:
          metadata: {labels: {app: till}}
          spec:
            containers:
            - name: till
              image: orrery.dev/server:1
              env: [{name: CALLS, value: "http://ledger:8080/"}]
              readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: till}
      spec:
        selector: {app: till}
        ports: [{port: 80, targetPort: 8080}]
  timeline:
  - name: change
    title: The change is applied
    at: 3s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: till}
          spec:
            replicas: 1
            selector: {matchLabels: {app: till}}
            template:
              metadata: {labels: {app: till}}
              spec:
                containers:
                - name: till
                  image: orrery.dev/server:1
                  env: [{name: CALLS, value: "http://ledger-0.ledger:8080/"}]
                  readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
  - name: replace
    title: ledger-0 is replaced
    at: 15s
    do:
      run: |-
        kubectl delete pod ledger-0
  experiment:
    duration: 60s
    rows:
    - label: Address of ledger-0
      value: >-
        pod('ledger-0').ip
    - label: The till gets its answer from
      value: >-
        http('app=till', 'http://localhost:8080').ok ? http('app=till', 'http://localhost:8080').body.find('ledger-[0-9]') : 'No answer'
      colors: {ledger-0: green, ledger-1: amber, ledger-2: amber, No answer: grey}
  goals:
  - name: key
    mode: Eventually
    since: replace
    stable: 8s
    expect: >-
      since('replace') > duration('34s') && http('app=till', 'http://localhost:8080').ok && http('app=till',
      'http://localhost:8080').body.contains('Hello from ledger-0')
