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
- goal: closed
  valid: |
    kubectl patch secret database -p 'stringData: {password: green-tricycle-7}'
    kubectl patch role inventory --type=json -p '[{"op":"remove","path":"/rules/0/resources/1"}]'
- goal: least
  wrong: |
    kubectl create serviceaccount monitor
    kubectl create role r --verb=get,list,watch --resource=pods,pods/log; kubectl create rolebinding r --role=r --serviceaccount=default:monitor
    kubectl patch deployment/monitor -p 'spec: {template: {spec: {serviceAccountName: monitor, containers: [{name: monitor, volumeMounts: [{name: t, mountPath: /var/run/secrets/kubernetes.io/serviceaccount}]}], volumes: [{name: t, projected: {sources: [{serviceAccountToken: {path: token, audience: vault}}]}}]}}}'
  says: The API server does not let the Pod list Pods with its
- goal: least
  valid: |
    kubectl create serviceaccount monitor; kubectl create role r --verb=get,list,watch --resource=pods,pods/log; kubectl create rolebinding r --role=r --serviceaccount=default:monitor
    kubectl delete deployment monitor; kubectl create deployment monitor --image=orrery.dev/server:1; kubectl set serviceaccount deployment monitor monitor
