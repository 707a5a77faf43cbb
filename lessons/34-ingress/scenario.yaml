apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: ingress
spec:
  timeline:
  # The add-on has no load balancer. These steps add what the controller's manifest for a cloud has.
  - name: entrance
    title: The controller gets a load balancer
    when: exists('Service', 'ingress-nginx-controller', 'ingress-nginx')
    do:
      patch:
        object: service/ingress-nginx-controller
        namespace: ingress-nginx
        with: {spec: {type: LoadBalancer, loadBalancerIP: 203.0.113.80}}
  - name: publish
    after: entrance
    reveal: Never
    do:
      kubectl: >-
        -n ingress-nginx patch daemonset ingress-nginx-controller --type=json
        -p '[{"op": "add", "path": "/spec/template/spec/containers/0/args",
        "value": ["/nginx-ingress-controller", "--publish-service=ingress-nginx/ingress-nginx-controller"]}]'
  openWhen: reaches('laptop', 'http://203.0.113.10') && reaches('laptop', 'http://203.0.113.11:3000')
