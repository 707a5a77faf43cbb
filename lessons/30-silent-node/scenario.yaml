apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: silent-node
spec:
  params:
    victim: {value: node-2}
  openWhen: reaches('laptop', 'http://shop.example')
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
  # The delay leaves time to change the Deployment after a rewind.
  - name: silence
    title: The machine freezes
    when: "since('before') > duration('60s')"
    fault: {kind: KernelHang, target: {names: ["{{ victim }}"]}}
  - name: detected
    when: node(victim).ready == 'Unknown'
    do: {say: "The control plane has marked {{ victim }} as unreachable."}
  - name: kubelet-stops
    when: "since('incident') > duration('1s')"
    do: {run: {node: node-1, line: systemctl stop kubelet}}
    reveal: Never
