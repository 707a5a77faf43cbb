- {goal: granted, wrong: "kubectl create clusterrolebinding a --clusterrole=view --group=auditors --group=system:authenticated", says: "system:authenticated"}
- goal: revoked
  wrong: |
    kubectl delete clusterrolebinding auditors; kubectl -n kube-system create rolebinding a --clusterrole=view --group=auditors
  says: can still read Pods
- goal: revoked
  valid: |
    kubectl create clusterrole nothing --verb=get --resource=namespaces; kubectl delete clusterrolebinding auditors; kubectl create clusterrolebinding auditors --clusterrole=nothing --group=auditors
