- goal: backup
  wrong: |
    ssh control-plane-1 'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list; apt-get update; apt-get install -y --allow-change-held-packages kubeadm=1.36.3-1.1 && kubeadm upgrade apply -y v1.36.3'
    PKI=/etc/kubernetes/pki/etcd
    ssh control-plane-1 etcdctl --cacert=$PKI/ca.crt --cert=$PKI/server.crt --key=$PKI/server.key snapshot save etcd.db
    scp control-plane-1:etcd.db ~/etcd.db
  says: without a backup
