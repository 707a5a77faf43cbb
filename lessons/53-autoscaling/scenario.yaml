apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: autoscaling
spec:
  openWhen: reaches('laptop', 'shop.example:80')
  timeline:
  - name: named
    when: has(get('Service', 'web').status.loadBalancer.ingress)
    reveal: Never
    do:
      run: echo "$(kubectl get service web -o jsonpath='{.status.loadBalancer.ingress[0].ip}') shop.example" | sudo tee -a /etc/hosts
  - name: users
    when: "since('asked') > duration('0s')"
    do: {traffic: {name: users, to: svc/web, rps: 3, arrivals: even}}
  - name: quiet
    when: "since('over') > duration('0s')"
    do: {traffic: {name: users, rps: 0}}
