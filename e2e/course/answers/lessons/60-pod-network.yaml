- {goal: agent, valid: "kubectl -n kube-system delete pods -l app=kindnet --now"}
- goal: route
  wrong: |
    sleep 3; ssh node-1 ip route add $(kubectl get pod far -o jsonpath='{.status.podIP}')/32 via $(kubectl get pod far -o jsonpath='{.status.hostIP}')
  says: whole Pod CIDR
- goal: route
  wrong: |
    cidr=$(kubectl get node node-2 -o jsonpath='{.spec.podCIDR}')
    ip=$(kubectl get node node-2 -o jsonpath='{.status.addresses[0].address}')
    ssh node-1 ip route add ${cidr%/*}/26 via $ip
  says: only a part
- goal: route
  valid: |
    cidr=$(kubectl get node node-2 -o jsonpath='{.spec.podCIDR}')
    ip=$(kubectl get node node-2 -o jsonpath='{.status.addresses[0].address}')
    ssh node-1 ip r add $cidr via $ip dev eth0 onlink
- goal: place
  wrong: |
    kubectl run far --image=hashicorp/http-echo:1.0 --overrides='{"spec":{"nodeName":"node-2"}}' -- -listen=:8080 -text=a
  says: "far must run the image orrery.dev/server:1"
- goal: route
  wrong: |
    ssh node-1 ip route add 10.244.0.0/16 via $(kubectl get pod far -o jsonpath='{.status.hostIP}')
  says: The route also sends the packets for other nodes' Pods to node-2
