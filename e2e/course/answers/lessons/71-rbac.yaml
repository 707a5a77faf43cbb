- goal: granted
  valid: |
    kubectl create clusterrole r --verb=get,list,watch,patch --resource=deployments.apps; kubectl create rolebinding r --clusterrole=r --user=system:serviceaccount:default:releaser
- goal: closed
  wrong: |
    kubectl patch role inventory --type=merge -p 'rules: [{apiGroups: [""], resources: [configmaps], verbs: [list]}, {apiGroups: [""], resources: [secrets], resourceNames: [database], verbs: [get]}]'
  says: can still read Secrets
- goal: closed
  wrong: kubectl delete rolebinding inventory; kubectl create rolebinding v --clusterrole=view --serviceaccount=default:inventory
  says: may now get
- goal: closed
  valid: |
    kubectl delete rolebinding inventory; kubectl create clusterrole c --verb=list --resource=configmaps
    kubectl create rolebinding c --clusterrole=c --serviceaccount=default:inventory
