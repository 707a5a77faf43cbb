- goal: regain
  wrong: |
    for n in 2 3; do ssh control-plane-$n mv /etc/kubernetes/stopped/etcd.yaml /etc/kubernetes/manifests/; done
  says: one member more
- {goal: stopped, wrong: ssh control-plane-3 rm /etc/kubernetes/manifests/etcd.yaml, says: manifest is not in}
- {goal: stopped, wrong: ssh control-plane-2 mv /etc/kubernetes/manifests/etcd.yaml /tmp/, says: the one on control-plane-3}
