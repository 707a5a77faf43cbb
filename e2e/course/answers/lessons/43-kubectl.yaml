- {goal: context, wrong: kubectl config set-context --current --namespace=staging, says: only one context}
- goal: report
  wrong: |
    kubectl config set-context --current --namespace=production
    echo 'kubectl get pods --no-headers -o custom-columns=POD:.metadata.name,NODE:.spec.nodeName' > nodes.sh
  says: with another context
- goal: report
  wrong: |
    printf 'kubectl config set-context --current --namespace=production > /dev/null\nkubectl get pods --no-headers -o custom-columns=POD:.metadata.name,NODE:.spec.nodeName\n' > nodes.sh
  says: changes your current context
- goal: report
  wrong: echo 'kubectl get pods -n production --field-selector status.phase=Running --no-headers -o custom-columns=POD:.metadata.name,NODE:.spec.nodeName' > nodes.sh
  says: did not print exactly one line
