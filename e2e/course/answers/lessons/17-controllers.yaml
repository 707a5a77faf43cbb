- goal: released
  wrong: |
    for p in $(kubectl get pods -l app=web -o jsonpath='{.items[*].metadata.name}'); do kubectl delete pod $p; kubectl run $p --image=nginx:1.27 -l app=debug; done
  says: Deleting the Pod also destroyed the evidence
- goal: missing
  before: "follow until missing\nstop control-plane/kube-controller-manager\nrun 3s\n"
  wrong: |
    kubectl delete pods -l app=web
  says: More than one Pod is missing
- goal: missing
  before: "follow until missing\nstop control-plane/kube-controller-manager\nrun 3s\n"
  wrong: |
    kubectl label $(kubectl get pods -l app=web -o name | head -n 1) app=x --overwrite
  says: only lost its label, and still runs
- goal: reconciled
  before: "follow until missing\nstop control-plane/kube-controller-manager\n"
  valid: |
    kubectl get rs web -o json | jq '{apiVersion: "v1", kind: "Pod", metadata: {generateName: "web-", labels: .spec.template.metadata.labels, ownerReferences: [{apiVersion, kind, name: .metadata.name, uid: .metadata.uid, controller: true}]}, spec: .spec.template.spec}' | kubectl create -f -
- goal: reconciled
  before: "follow until missing\nstop control-plane/kube-controller-manager\n"
  wrong: |
    kubectl run handmade --image=nginx:1.27 -l app=web; ssh control-plane 'mv /etc/kubernetes/stopped/kube-controller-manager.yaml /etc/kubernetes/manifests/'
  says: The ReplicaSet owns all three Pods
- goal: reconciled
  before: "follow until missing\nstop control-plane/kube-controller-manager\n"
  wrong: |
    kubectl scale rs web --replicas=5; kubectl run handmade --image=nginx:1.27 -l app=web
  says: controller does not change the desired state
- goal: protected
  before: "follow until missing\nstop control-plane/kube-controller-manager\nfollow until adopted\nstart control-plane/kube-controller-manager\n"
  wrong: |
    echo '{apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: billing}, spec: {replicas: 2, selector: {matchExpressions: [{key: app, operator: DoesNotExist}]}, template: {metadata: {labels: {component: invoices}}, spec: {containers: [{name: a, image: "httpd:2.4"}]}}}}' | kubectl apply -f -
  says: that billing would adopt unrelated Pods too
# Relabels every Pod
- goal: released
  wrong: kubectl label pods -l app=web app=debug --overwrite
  says: A healthy Pod has left the ReplicaSet too
# Selects by the key alone
- goal: protected
  before: "follow until missing\nstop control-plane/kube-controller-manager\nfollow until adopted\nstart control-plane/kube-controller-manager\n"
  wrong: |
    echo '{apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: billing}, spec: {replicas: 2, selector: {matchExpressions: [{key: component, operator: Exists}]}, template: {metadata: {labels: {component: invoices}}, spec: {containers: [{name: x, image: "httpd:2.4"}]}}}}' | kubectl apply -f -
  says: that billing would adopt unrelated Pods too
