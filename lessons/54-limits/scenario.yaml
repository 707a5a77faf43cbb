apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: limits
spec:
  traffic:
  - {name: users, to: svc/web, rps: 1, arrivals: even}
  openWhen: reaches('laptop', 'shop.example:80')
  timeline:
  - name: named
    when: has(get('Service', 'web').status.loadBalancer.ingress)
    reveal: Never
    do:
      run: echo "$(kubectl get service web -o jsonpath='{.status.loadBalancer.ingress[0].ip}') shop.example" | sudo tee -a /etc/hosts
  - name: cpu-limit
    when: "since('asked') > duration('1s')"
    do: {kubectl: set resources deployment/web --limits=cpu=100m}
  - name: report
    when: "since('memory') > duration('1s')"
    do: {apply: report.yaml}
