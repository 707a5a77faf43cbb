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
