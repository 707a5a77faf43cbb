- goal: backup
  wrong: |
    ssh control-plane-1 'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list; apt-get update; apt-get install -y --allow-change-held-packages kubeadm=1.36.3-1.1 && kubeadm upgrade apply -y v1.36.3'
    PKI=/etc/kubernetes/pki/etcd
    ssh control-plane-1 etcdctl --cacert=$PKI/ca.crt --cert=$PKI/server.crt --key=$PKI/server.key snapshot save etcd.db
    scp control-plane-1:etcd.db ~/etcd.db
  says: without a backup
# Does not last
- goal: machines
  wrong: |
    for m in control-plane-1 control-plane-2 control-plane-3 node-1 node-2; do ssh $m 'apt-get install -y containerd; swapoff -a; sysctl -w net.ipv4.ip_forward=1'; done
  says: After a reboot, control-plane-1 does not forward packets
# mode http
- goal: endpoint
  wrong: |
    printf 'listen k\n bind *:6443\n default-server check\n server a 10.0.0.10:6443\n server b 10.0.0.11:6443\n server c 10.0.0.12:6443\n' | ssh load-balancer 'cat >> /etc/haproxy/haproxy.cfg; systemctl reload haproxy'
  says: In mode http, HAProxy cannot pass TLS through to the API servers
# One server is checked
- goal: endpoint
  wrong: |
    printf 'listen k\n bind *:6443\n mode tcp\n server a 10.0.0.10:6443 check\n server b 10.0.0.11:6443\n server c 10.0.0.12:6443\n' | ssh load-balancer 'cat >> /etc/haproxy/haproxy.cfg; systemctl reload haproxy'
  says: Not every server has a health check
# Wrong port
- goal: endpoint
  wrong: |
    printf 'listen k\n bind *:6443\n mode tcp\n default-server check\n server a 10.0.0.10:443\n server b 10.0.0.11:443\n server c 10.0.0.12:443\n' | ssh load-balancer 'cat >> /etc/haproxy/haproxy.cfg; systemctl reload haproxy'
  says: HAProxy listens, but its frontend must lead to port 6443 of all three API servers
# Tabs and names
- goal: endpoint
  valid: |
    printf 'defaults\n\tmode\ttcp\nfrontend k\n\tbind :6443\n\tdefault_backend b\nbackend b\n\tserver\ta\tcontrol-plane-1:6443\tcheck\n\tserver\tb\tcontrol-plane-2:6443\tcheck\n\tserver\tc\tcontrol-plane-3:6443\tcheck\n' | ssh load-balancer 'cat > /etc/haproxy/haproxy.cfg; systemctl restart haproxy'
# A worker is cordoned
- goal: workers
  wrong: |
    for m in node-1 node-2; do ssh $m "$(ssh control-plane-1 kubeadm token create --print-join-command)"; done; kubectl cordon node-2; kubectl apply -f /opt/addons/kindnet.yaml
  says: A worker is cordoned or tainted
# Kubelets first
- goal: upgraded
  wrong: |
    ALL="control-plane-1 control-plane-2 control-plane-3 node-1 node-2"
    for m in $ALL; do ssh $m "sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-get install -y --allow-change-held-packages kubeadm kubelet && systemctl restart kubelet"; done; sleep 15
    ssh control-plane-1 kubeadm upgrade apply -y -f v1.36.3; ssh control-plane-2 kubeadm upgrade node; ssh control-plane-3 kubeadm upgrade node
  says: A kubelet was upgraded before all API servers
# Workers without kubeadm
- goal: upgraded
  wrong: |
    I="sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-get install -y --allow-change-held-packages"
    ssh control-plane-1 "$I kubeadm && kubeadm upgrade apply -y v1.36.3"; for n in 2 3; do ssh control-plane-$n "$I kubeadm && kubeadm upgrade node"; done
    for m in control-plane-1 control-plane-2 control-plane-3 node-1 node-2; do ssh $m "$I kubelet && systemctl restart kubelet"; done
  says: The kubelet of node-1 is new
# No drain
- goal: upgraded
  wrong: |
    I="sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-get install -y --allow-change-held-packages"
    ssh control-plane-1 "$I kubeadm && kubeadm upgrade apply -y v1.36.3"; for m in control-plane-2 control-plane-3 node-1 node-2; do ssh $m "$I kubeadm && kubeadm upgrade node"; done; sleep 30
    for m in control-plane-1 control-plane-2 control-plane-3 node-1 node-2; do ssh $m "$I kubelet && systemctl restart kubelet"; done
  says: A Pod of CoreDNS ran on its node while the kubelet was replaced
# HTTP checks without TLS
- goal: endpoint
  wrong: |
    ssh load-balancer 'printf "listen api\n bind :6443\n mode tcp\n option httpchk GET /readyz\n server a 10.0.0.10:6443 check\n server b 10.0.0.11:6443 check\n server c 10.0.0.12:6443 check\n" >> /etc/haproxy/haproxy.cfg; systemctl reload haproxy'
  says: The health checks use plain HTTP
# As in the kubeadm guide
- goal: endpoint
  valid: |
    ssh load-balancer 'printf "frontend f\n bind *:6443\n mode tcp\n option tcplog\n default_backend b\nbackend b\n option httpchk\n http-check connect ssl\n http-check send meth GET uri /healthz\n http-check expect status 200\n mode tcp\n balance roundrobin\n server a 10.0.0.10:6443 check verify none\n server b 10.0.0.11:6443 check verify none\n server c 10.0.0.12:6443 check verify none\n" >> /etc/haproxy/haproxy.cfg; systemctl reload haproxy'
# Traffic is encrypted twice
- goal: endpoint
  wrong: |
    ssh load-balancer 'printf "listen api\n bind :6443\n mode tcp\n default-server check ssl verify none\n server a 10.0.0.10:6443\n server b 10.0.0.11:6443\n server c 10.0.0.12:6443\n" >> /etc/haproxy/haproxy.cfg; systemctl reload haproxy'
  says: With ssl on a server
# Drains only the control plane
- goal: upgraded
  wrong: |
    I="sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-get install -y --allow-change-held-packages"
    ssh control-plane-1 "$I kubeadm && kubeadm upgrade apply -y v1.36.3"; for m in control-plane-2 control-plane-3 node-1 node-2; do ssh $m "$I kubeadm && kubeadm upgrade node"; done
    for m in node-1 node-2; do ssh $m "$I kubelet && systemctl restart kubelet"; done
    kubectl -n kube-system rollout restart deployment coredns
    for n in 1 2 3; do m=control-plane-$n; kubectl drain $m --ignore-daemonsets; ssh $m "$I kubelet && systemctl restart kubelet"; kubectl uncordon $m; done
  says: Kubelets were replaced without a drain on node-1
# Edits the manifests of one control plane node
