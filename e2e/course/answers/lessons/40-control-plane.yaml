- goal: static
  wrong: |
    kubectl run hello --image=nginx:1.27 --dry-run=client -o yaml | ssh node-1 'mkdir -p /etc/kubernetes/manifests; cat > /etc/kubernetes/manifests/hello.yaml'
  says: must run orrery.dev/server:1
- goal: remove
  wrong: |
    ssh node-1 "mv /etc/kubernetes/manifests /etc/kubernetes/old; sed -i /staticPodPath/d /var/lib/kubelet/config.yaml; systemctl restart kubelet"
    kubectl delete pod hello-node-1 --ignore-not-found --wait=false
  says: any static Pod
- {goal: remove, valid: "ssh node-1 'echo > /etc/kubernetes/manifests/hello.yaml'"}
- goal: remove
  valid: |
    ssh node-1 "sed -i 's/^/#/' /etc/kubernetes/manifests/hello.yaml"
- goal: remove
  wrong: |
    ssh node-1 cat /etc/kubernetes/manifests/hello.yaml | ssh node-2 'mkdir -p /etc/kubernetes/manifests; cat > /etc/kubernetes/manifests/hello.yaml'; ssh node-1 rm /etc/kubernetes/manifests/hello.yaml
  says: would come back when the kubelet restarts
- goal: remove
  valid: |
    kubectl create deployment hello --image=orrery.dev/server:1; ssh node-1 rm /etc/kubernetes/manifests/hello.yaml
