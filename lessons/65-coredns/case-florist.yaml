apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: florist}
spec:
  cluster: {profile: 7, nodes: 2}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: v1
      kind: Namespace
      metadata: {name: depot}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: florist}
      spec:
        replicas: 1
        selector: {matchLabels: {app: florist}}
        template:
          metadata: {labels: {app: florist}}
          spec:
            containers:
            - name: florist
              image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: prices, labels: {app: prices}}
      spec:
        containers:
        - name: prices
          image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: prices}
      spec:
        selector: {app: prices}
        ports: [{port: 80, targetPort: 8080}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: stock, namespace: depot, labels: {app: stock}}
      spec:
        containers:
        - name: stock
          image: orrery.dev/server:1
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: stock, namespace: depot}
      spec:
        selector: {app: stock}
        ports: [{port: 80, targetPort: 8080}]
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        kubectl get configmap coredns -n kube-system -o yaml | sed 's/^\( *\)errors$/&\n\1log/' | kubectl replace -f -
        kubectl rollout restart deployment coredns -n kube-system
  - name: change
    title: The change is applied
    at: 20s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: florist}
          spec:
            replicas: 1
            selector: {matchLabels: {app: florist}}
            template:
              metadata: {labels: {app: florist}}
              spec:
                dnsConfig:
                  options: [{name: ndots, value: "2"}]
                containers:
                - name: florist
                  image: orrery.dev/server:1
  experiment:
    duration: 32s
  goals:
  - name: key
    expect: >-
      file('app=florist', '/etc/resolv.conf').text.contains('ndots:2') && reaches('app=florist', 'http://prices') &&
      reaches('app=florist', 'http://stock.depot') && reaches('app=florist', 'http://www.example.com')
  - name: no-search
    test:
    - run: kubectl exec deployment/florist -- curl -s www.example.com; kubectl logs -n kube-system -l k8s-app=kube-dns --tail=12
      expect: output.contains('www.example.com. ') && !output.contains('www.example.com.default')
    expect: >-
      deployment('florist').rolledOut
