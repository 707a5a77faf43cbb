- goal: kubelet
  wrong: |
    ssh control-plane 'apt-get install -y --allow-change-held-packages kubelet kubectl && systemctl restart kubelet'; sleep 20
    kubectl drain control-plane --ignore-daemonsets; kubectl uncordon control-plane
  says: was not drained
# Empty selector
- goal: budget
  wrong: |
    sleep 1; sed 's#v1beta1#v1#; s/matchLabels.*/matchLabels: {}/' budget.yaml | kubectl apply -f -
  says: The budget must select the Pods of web and no others
# Three replicas
- goal: budget
  valid: |
    kubectl scale deploy web --replicas=3; sleep 5; sed 's#v1beta1#v1#' budget.yaml | kubectl apply -f -
# Leaves the kubelet unheld
- goal: tool
  wrong: |
    ssh control-plane 'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list; apt-get update; apt-mark unhold kubeadm kubelet kubectl; apt-get install -y kubeadm; apt-mark hold kubeadm'
  says: The package kubelet is no longer held
# Edits versions by hand
- goal: kubelet
  wrong: |
    kubectl drain control-plane --ignore-daemonsets; sleep 1; kubectl uncordon control-plane; sleep 10
    ssh control-plane 'apt-mark unhold kubelet kubectl; apt-get install -y kubelet kubectl; apt-mark hold kubelet kubectl; systemctl restart kubelet'
  says: control-plane was back in service before its kubelet was replaced
# Back in service before the upgrade
- goal: worker
  wrong: |
    kubectl drain node-1 --ignore-daemonsets; sleep 1; kubectl uncordon node-1; sleep 10
    ssh node-1 'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list; apt-get update; apt-mark unhold kubeadm kubelet; apt-get install -y kubeadm kubelet; apt-mark hold kubeadm kubelet; kubeadm upgrade node; systemctl restart kubelet'
  says: node-1 was back in service before its kubelet was replaced
# Restarts the kubelet once more afterwards
- goal: kubelet
  valid: |
    kubectl drain control-plane --ignore-daemonsets
    ssh control-plane 'apt-mark unhold kubelet kubectl; apt-get install -y kubelet kubectl; systemctl restart kubelet'; kubectl uncordon control-plane
    sleep 20; ssh control-plane 'systemctl daemon-reload; systemctl restart kubelet; apt-mark hold kubelet kubectl'
# Restarts the kubelet once more afterwards
- goal: worker
  valid: |
    kubectl drain node-1 --ignore-daemonsets
    ssh node-1 'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list; apt-get update; apt-mark unhold kubeadm kubelet; apt-get install -y kubeadm kubelet; kubeadm upgrade node; systemctl restart kubelet'; kubectl uncordon node-1
    sleep 20; ssh node-1 'systemctl daemon-reload; systemctl restart kubelet; apt-mark hold kubeadm kubelet'
