- goal: placed
  wrong: |
    ssh control-plane mv /etc/kubernetes/stopped/kube-scheduler.yaml /etc/kubernetes/manifests/
    kubectl patch deployment web -p 'spec: {template: {spec: {nodeSelector: {kubernetes.io/hostname: node-1}}}}'
  says: keeps its Pods off other nodes
- goal: released
  valid: |
    kubectl set image deployment/web web=nginx:1.28-alpine
- goal: released
  valid: |
    kubectl set image deployment/web web=nginx:1.28.0
- goal: placed
  valid: |
    ssh control-plane mv /etc/kubernetes/stopped/kube-scheduler.yaml /etc/kubernetes/manifests/
    kubectl patch deployment web -p 'spec: {template: {spec: {nodeSelector: {kubernetes.io/os: linux}}}}'
- goal: placed
  wrong: |
    ssh control-plane mv /etc/kubernetes/stopped/kube-scheduler.yaml /etc/kubernetes/manifests/
    kubectl patch deployment web -p 'spec: {template: {spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-1]}]}]}}}}}}'
  says: that keeps its Pods off other nodes
- goal: sooner
  before: "follow until placed\nstart control-plane/kube-scheduler\nfollow until sooner\nrewind before\n"
  valid: |
    kubectl patch deployment web -p 'spec: {template: {spec: {tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 20}]}}}'
- goal: sooner
  before: "follow until placed\nstart control-plane/kube-scheduler\nfollow until sooner\nrewind before\n"
  valid: |
    kubectl patch deployment web --type=json -p '[{"op":"replace","path":"/spec/template/spec/tolerations/0/tolerationSeconds","value":0}]'; kubectl scale deployment web --replicas=3
