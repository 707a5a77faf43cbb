- goal: repaired
  valid: |
    sleep 2; url=localhost:8001/api/v1/namespaces/default/pods/release; curl -s $url | jq '.spec.containers[0].image = "nginx:1.27"' > pod.json; curl -s -X PUT --json @pod.json $url
- goal: posted
  wrong: |
    kubectl run direct --image=nginx:1.27; kubectl proxy & sleep 2
    curl -f localhost:8001/api/v1/namespaces/default/pods/direct -X PATCH -H 'Content-Type: application/merge-patch+json' -d '{"spec": {"activeDeadlineSeconds": 9999}}'
  says: kubectl created it
- {goal: valid, wrong: kubectl run orders --image=httpd:2.4 -l app=orders --port=80, says: not one of the mistakes}
- goal: repaired
  wrong: |
    kubectl delete pod release
    kubectl run release --image=nginx:1.27 --dry-run=client -o json | curl -f localhost:8001/api/v1/namespaces/default/pods --json @-
  says: This is a new Pod
- goal: submitted
  wrong: |
    kubectl run release --image=ngnix:no-such-tag
  says: The experiment needs the image nginx:no-such-tag
- goal: valid
  wrong: |
    echo '{apiVersion: v1, kind: Pod, metadata: {name: orders, labels: {app: orders}}, spec: {containers: [{name: web, image: "nginx:1.27", ports: [{containerPort: 80, protocol: UDP}]}]}}' | kubectl apply -f -
  says: Pod must declare containerPort 80, over TCP
- goal: posted
  valid: |
    kubectl proxy &
    sleep 1; curl localhost:8001/api/v1/namespaces/default/pods --json '{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "direct"}, "spec": {"containers": [{"name": "web", "image": "nginx:127"}]}}'; kubectl set image pod/direct web=nginx:1.27
- goal: posted
  wrong: |
    kubectl proxy &
    sleep 1; kubectl run direct --image=nginx:127; curl localhost:8001/api/v1/namespaces/default/pods/direct -X PATCH -H 'Content-Type: application/strategic-merge-patch+json' -d '{"spec": {"containers": [{"name": "direct", "image": "nginx:1.27"}]}}'
  says: kubectl created it
- goal: repaired
  valid: |
    kubectl delete pod direct orders-api; curl localhost:8001/api/v1/namespaces/default/pods/release -X PATCH -H 'Content-Type: application/json-patch+json' -d '[{"op":"replace","path":"/spec/containers/0/image","value":"nginx:1.27"}]'
- goal: bound
  before: "follow until unscheduled\nstop control-plane/kube-scheduler\n"
  wrong: |
    kubectl delete pod manual
    kubectl run manual --image=nginx:1.27 --overrides='{"spec": {"nodeName": "node-2"}}'
  says: created with a nodeName
- goal: restored
  before: "follow until unscheduled\nstop control-plane/kube-scheduler\nfollow until restored\nstart control-plane/kube-scheduler\n"
  valid: |
    kubectl delete pod manual direct; kubectl run automatic --image=busybox:1.37 --restart=Never -- true
- goal: bound
  before: "follow until unscheduled\nstop control-plane/kube-scheduler\n"
  valid: |
    kubectl delete pod direct
    echo "{apiVersion: v1, kind: Binding, metadata: {name: manual}, target: {kind: Node, name: node-2}}" | kubectl create -f -
- goal: restored
  before: "follow until unscheduled\nstop control-plane/kube-scheduler\nfollow until restored\nstart control-plane/kube-scheduler\n"
  valid: |
    kubectl taint node node-2 only-; kubectl run automatic --image=nginx:1.27
