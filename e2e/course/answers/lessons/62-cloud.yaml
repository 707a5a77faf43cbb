- {goal: stopped, wrong: ssh control-plane rm /etc/kubernetes/manifests/cloud-controller-manager.yaml, says: need its manifest again}
- goal: node-port
  wrong: |
    kubectl patch service shop -p 'spec: {type: LoadBalancer, ports: [{port: 80, nodePort: 30080}]}'
  says: That also orders a load balancer
- goal: stopped
  valid: |
    ssh control-plane cat /etc/kubernetes/manifests/cloud-controller-manager.yaml > ccm.yaml; ssh control-plane rm /etc/kubernetes/manifests/cloud-controller-manager.yaml
- goal: stopped
  valid: |
    ssh control-plane 'mkdir -p /var/lib/parked; mv /etc/kubernetes/manifests/cloud-controller-manager.yaml /var/lib/parked'
- goal: requested
  valid: |
    kubectl patch service shop -p 'spec: {type: LoadBalancer, loadBalancerSourceRanges: [0.0.0.0/0]}'
- goal: client-ip
  wrong: |
    kubectl patch service shop -p 'spec: {externalTrafficPolicy: Local, loadBalancerSourceRanges: [10.0.0.0/8]}'
  says: The shop must stay open to all customers
- goal: stopped
  valid: |
    ssh control-plane 'cd /etc/kubernetes/manifests; mv cloud-controller-manager.yaml .ccm.yaml'
- goal: stopped
  wrong: |
    kubectl -n kube-system get pods -o name > pods.txt; ssh control-plane 'echo > /root/cloud-controller-manager.yaml; rm /etc/kubernetes/manifests/cloud-controller-manager.yaml'
  says: The controller has stopped
# Kept in a new top-level directory
- goal: stopped
  valid: |
    ssh control-plane 'mkdir /backup; mv /etc/kubernetes/manifests/cloud-controller-manager.yaml /backup/'
