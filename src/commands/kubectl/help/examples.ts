/** Example command lines for `kubectl COMMAND --help`, by command, each with a description. */
export const examples: Readonly<Record<string, readonly (readonly [does: string, line: string])[]>> = {
  annotate: [
    ["Annotate a Pod", "kubectl annotate pod web-1 note='to be looked at'"],
    ["Remove the annotation", "kubectl annotate pod web-1 note-"],
  ],
  apply: [
    ["Apply a manifest", "kubectl apply -f web.yaml"],
    ["Apply a directory and its subdirectories", "kubectl apply -R -f shop/"],
    ["Preview the result without saving it", "kubectl apply -f web.yaml --dry-run=server"],
  ],
  autoscale: [
    [
      "Keep 2 to 10 replicas, targeting 80% of requested CPU",
      "kubectl autoscale deployment web --min=2 --max=10 --cpu=80%",
    ],
  ],
  create: [
    ["Create the resources in a manifest", "kubectl create -f web.yaml"],
    ["Create a Deployment with three replicas", "kubectl create deployment web --image=nginx --replicas=3"],
    ["Generate a manifest instead", "kubectl create deployment web --image=nginx --dry-run=client -o yaml > web.yaml"],
  ],
  "create configmap": [
    [
      "Create from literal values",
      "kubectl create configmap colours --from-literal=sky=blue --from-literal=grass=green",
    ],
    ["Create from a file", "kubectl create configmap settings --from-file=app.conf"],
  ],
  "create deployment": [
    ["Run three replicas of nginx", "kubectl create deployment web --image=nginx --replicas=3"],
    ["Override the image's command", "kubectl create deployment sleeper --image=busybox -- sleep 3600"],
  ],
  "create secret generic": [
    ["Create from a literal value", "kubectl create secret generic login --from-literal=password=secret"],
  ],
  delete: [
    ["Delete a Pod", "kubectl delete pod web-1"],
    ["Delete the resources in a manifest", "kubectl delete -f web.yaml"],
    ["Delete Pods by label", "kubectl delete pods -l app=web"],
  ],
  describe: [
    ["Describe a Node", "kubectl describe node node-1"],
    ["Describe Pods by label", "kubectl describe pods -l app=web"],
  ],
  diff: [["Compare a manifest with the cluster", "kubectl diff -f web.yaml"]],
  drain: [["Evict all Pods except those of DaemonSets", "kubectl drain node-1 --ignore-daemonsets"]],
  edit: [["Edit a Deployment", "kubectl edit deployment web"]],
  events: [
    ["List the events of one Pod", "kubectl events --for pod/web-1"],
    ["List warnings in all namespaces", "kubectl events -A --types=Warning"],
  ],
  exec: [
    ["List files in a container", "kubectl exec web-1 -- ls /"],
    ["Open a shell in a container", "kubectl exec -it web-1 -- sh"],
  ],
  explain: [
    ["Explain a resource type", "kubectl explain pod"],
    ["Explain one field", "kubectl explain pod.spec.containers.image"],
    ["List all fields", "kubectl explain pod --recursive"],
  ],
  expose: [
    ["Create a Service for a Deployment", "kubectl expose deployment web --port=80"],
    ["Create a NodePort Service", "kubectl expose deployment web --port=80 --type=NodePort"],
  ],
  get: [
    ["List Pods in the current namespace", "kubectl get pods"],
    ["Include Nodes and IPs", "kubectl get pods -o wide"],
    ["List Pods in all namespaces", "kubectl get pods -A"],
    ["Watch Pods with a label", "kubectl get pods -l app=web -w"],
    ["Print an object as YAML", "kubectl get deployment web -o yaml"],
    ["Print one field", "kubectl get deployment web -o jsonpath='{.spec.replicas}'"],
    ["List several resource types", "kubectl get deployments,services"],
  ],
  label: [
    ["Label a Node", "kubectl label node node-1 disk=fast"],
    ["Remove the label", "kubectl label node node-1 disk-"],
  ],
  logs: [
    ["Print a Pod's logs", "kubectl logs web-1"],
    ["Stream logs, starting with the last 10 lines", "kubectl logs -f --tail=10 deployment/web"],
    ["Print the logs from before the last restart", "kubectl logs web-1 --previous"],
  ],
  patch: [["Change one field of a Deployment", `kubectl patch deployment web -p '{"spec":{"replicas":2}}'`]],
  "rollout history": [
    ["List all revisions", "kubectl rollout history deployment/web"],
    ["Show one revision", "kubectl rollout history deployment/web --revision=2"],
  ],
  "rollout restart": [["Start a rolling restart", "kubectl rollout restart deployment/web"]],
  "rollout status": [["Wait for the rollout to complete", "kubectl rollout status deployment/web"]],
  "rollout undo": [
    ["Roll back to the previous revision", "kubectl rollout undo deployment/web"],
    ["Roll back to revision 2", "kubectl rollout undo deployment/web --to-revision=2"],
  ],
  run: [
    ["Run a web server", "kubectl run web --image=nginx --port=80"],
    ["Run a one-off command", "kubectl run once --image=busybox --restart=Never -- date"],
  ],
  scale: [["Scale to five replicas", "kubectl scale deployment/web --replicas=5"]],
  "set env": [["Set one variable and remove another", "kubectl set env deployment/web COLOUR=blue SIZE-"]],
  "set image": [["Update the image", "kubectl set image deployment/web nginx=nginx:1.28"]],
  taint: [
    [
      "Prevent scheduling of Pods without a matching toleration",
      "kubectl taint node node-1 dedicated=database:NoSchedule",
    ],
    ["Remove the taint", "kubectl taint node node-1 dedicated-"],
  ],
  "top node": [["Show the usage of each Node", "kubectl top node"]],
  "top pod": [
    ["Sort Pods by CPU usage", "kubectl top pod --sort-by=cpu"],
    ["Show the usage of each container", "kubectl top pod web-1 --containers"],
  ],
  wait: [
    ["Wait until a Pod is ready", "kubectl wait pod/web-1 --for=condition=Ready --timeout=60s"],
    ["Wait until a Pod is deleted", "kubectl wait pod/web-1 --for=delete"],
  ],
}
