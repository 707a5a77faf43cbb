- goal: stopped
  wrong: ssh control-plane rm /etc/kubernetes/manifests/kube-apiserver.yaml
  says: need its manifest again
- goal: stopped
  valid: ssh control-plane mv /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/
- goal: recover
  wrong: |
    ssh etcd-1 'systemctl stop etcd; rm -r /var/lib/etcd; mv /var/lib/etcd-restored /var/lib/etcd; systemctl start etcd'
    ssh control-plane mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/
  says: old data is gone
- goal: recover
  valid: |
    ssh etcd-1 'systemctl stop etcd; mv /var/lib/etcd /root/old; mv /var/lib/etcd-restored /var/lib/etcd; systemctl start etcd'
    ssh control-plane mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/
- goal: stopped
  wrong: ssh control-plane iptables -I INPUT -p tcp --dport 6443 -j DROP
  says: its container still runs
