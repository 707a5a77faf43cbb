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
- goal: missing
  wrong: |
    kubectl delete pods -l app=search
  says: More than one Pod is missing
- goal: missing
  wrong: |
    kubectl label $(kubectl get pods -l app=search -o name | head -n 1) app=x --overwrite
  says: only lost its label, and still runs
- goal: reconciled
  valid: |
    kubectl get rs search -o json | jq '{apiVersion: "v1", kind: "Pod", metadata: {generateName: "search-", labels: .spec.template.metadata.labels, ownerReferences: [{apiVersion, kind, name: .metadata.name, uid: .metadata.uid, controller: true}]}, spec: .spec.template.spec}' | kubectl create -f -
- goal: reconciled
  wrong: |
    kubectl run handmade --image=nginx:1.27 -l app=search; ssh control-plane 'mv /etc/kubernetes/stopped/kube-controller-manager.yaml /etc/kubernetes/manifests/'
  says: The ReplicaSet owns all three Pods
- goal: reconciled
  wrong: |
    kubectl scale rs search --replicas=5; kubectl run handmade --image=nginx:1.27 -l app=search
  says: controller does not change the desired state
