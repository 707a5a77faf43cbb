apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: rbac
spec:
  openWhen: reaches('laptop', 'http://shop.example')
  timeline:
  - name: named
    when: has(get('Service', 'web').status.loadBalancer.ingress)
    reveal: Never
    do:
      run: echo "$(kubectl get service web -o jsonpath='{.status.loadBalancer.ingress[0].ip}') shop.example" | sudo tee -a /etc/hosts
  - name: script
    at: 0s
    reveal: Never
    do:
      run: |-
        cat > ~/release.sh <<'END'
        set -e
        account=system:serviceaccount:default:releaser
        kubectl --as=$account get deployments
        kubectl --as=$account scale deployment web --replicas=2
        kubectl --as=$account set image deployment/web web=orrery.dev/shop/site:2.0
        END
