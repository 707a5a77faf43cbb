- goal: recovered
  wrong: |
    kubectl delete pv ssd; sed '/nodeAffinity/,$d; s/local: /hostPath: /' ssd.yaml | kubectl apply -f -
    kubectl cordon node-1; kubectl delete pods -l app=gallery; sleep 30; kubectl uncordon node-1
  says: needs node affinity
