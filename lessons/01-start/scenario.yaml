apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: start
spec:
  params:
    first: {pick: "[pods('app=shop').map(p, p.name)]"}
    chosen: {pick: "pods('app=shop').filter(p, p.node == 'node-1').map(p, p.name)"}
  timeline:
  - name: named
    when: has(get('Service', 'shop').status.loadBalancer.ingress)
    reveal: Never
    do:
      run: echo "$(kubectl get service shop -o jsonpath='{.status.loadBalancer.ingress[0].ip}') shop.example" | sudo tee -a /etc/hosts
  - name: visitors
    when: reaches('laptop', 'http://shop.example')
    reveal: Never
    do: {traffic: {name: visitors, to: svc/shop, from: outside, rps: 2}}
  - name: open
    when: reaches('laptop', 'http://shop.example')
    do: {say: The shop is open. The browser visits it once a second.}
  openWhen: reaches('laptop', 'http://shop.example')
