- {goal: context, wrong: kubectl config set-context --current --namespace=staging, says: only one context}
- goal: context
  wrong: |
    kubectl config set-context staging; kubectl config set-context --current --namespace=staging
  says: now uses another namespace, or is gone
- goal: context
  wrong: |
    kubectl config set-context --current --namespace=production; kubectl config set-context staging --cluster=kubernetes --user=kubernetes-admin --namespace=staging; kubectl config use-context staging
  says: The original context now uses another namespace, or is gone
