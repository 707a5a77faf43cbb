apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: who-lands-where
spec:
  params:
    special: {pick: "nodes().map(n, n.name)"}
  openWhen: http('laptop', 'http://shop.example').body.contains('Products are unavailable')
  timeline:
  - name: named
    when: has(get('Service', 'web').status.loadBalancer.ingress)
    reveal: Never
    do:
      run: echo "$(kubectl get service web -o jsonpath='{.status.loadBalancer.ingress[0].ip}') shop.example" | sudo tee -a /etc/hosts
  - name: fourth
    when: "since('busy') > duration('2s')"
    do: {kubectl: "scale deployment/web --replicas=4"}
  - name: label
    when: "since('reserve') > duration('2s')"
    do: {kubectl: "label node {{ special }} disk=fast"}
  - name: taint
    after: label
    do: {kubectl: "taint node {{ special }} only=database:NoSchedule"}
  - name: stocked
    when: readyPods('app=db').size() > 0 && reaches('laptop', 'http://shop.example')
    do: {say: The shop has found its database.}
