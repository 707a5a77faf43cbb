- goal: kubelet
  wrong: |
    ssh control-plane 'apt-get install -y --allow-change-held-packages kubelet kubectl && systemctl restart kubelet'; sleep 20
    kubectl drain control-plane --ignore-daemonsets; kubectl uncordon control-plane
  says: was not drained
