- goal: healed
  valid: |
    kubectl patch application shop -n argocd --type=merge -p 'spec: {syncPolicy: {automated: {selfHeal: true}}}'
    kubectl delete service search
- goal: healed
  wrong: |
    kubectl scale deployment search --replicas=2; sleep 5
    argocd app set shop --self-heal; kubectl delete pods --all
    kubectl annotate deployment search a=b; kubectl set env deployment/search A=b
  says: nothing to repair
- goal: settled
  wrong: |
    cd ~/shop; sed -i /replicas:/d search.yaml; git commit -am Scale
  says: only on the laptop
- goal: settled
  wrong: |
    kubectl patch application shop -n argocd --type=merge -p 'spec: {ignoreDifferences: [{group: apps, kind: Deployment, jsonPointers: [/spec]}]}'
    argocd app set shop --sync-option RespectIgnoreDifferences=true
  says: no longer restores a changed image
