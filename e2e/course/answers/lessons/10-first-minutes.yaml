- goal: placed
  wrong: |
    ssh control-plane mv /etc/kubernetes/stopped/kube-scheduler.yaml /etc/kubernetes/manifests/
    kubectl patch deployment web -p 'spec: {template: {spec: {nodeSelector: {kubernetes.io/hostname: node-1}}}}'
  says: keeps its Pods off other nodes
