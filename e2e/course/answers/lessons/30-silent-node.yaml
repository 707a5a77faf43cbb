- goal: recovered
  before: "rewind before\n"
  wrong: |
    for pod in $(kubectl get pods -o name); do kubectl get $pod -o json | jq '.spec.tolerations[].tolerationSeconds = 5' | kubectl replace -f -; done
    sleep 50
  says: changed by hand
- goal: recovered
  before: "follow until recovered\nrewind before\n"
  valid: |
    kubectl scale deployment shop --replicas=4; kubectl patch deployment shop -p 'spec: {template: {spec: {tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 20}]}}}'
- goal: recovered
  before: "follow until recovered\nrewind before\n"
  valid: |
    kubectl patch deployment shop -p 'spec: {template: {spec: {tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 20}]}}}'
- goal: recovered
  before: "follow until recovered\nrewind before\n"
  wrong: |
    kubectl cordon node-2; kubectl patch deployment shop -p 'spec: {template: {spec: {tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 78}]}}}'
  says: fast from the next failure without you
