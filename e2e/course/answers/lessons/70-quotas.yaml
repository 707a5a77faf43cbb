- goal: fit
  valid: |
    kubectl -n shop delete pod tool; kubectl -n shop scale deployment web --replicas=0; kubectl -n shop set resources deployment web --requests=cpu=200m; sleep 40; kubectl -n shop scale deployment web --replicas=4
- {goal: cap, wrong: kubectl -n shop create quota team --hard=requests.cpu=1 --scopes=Terminating, says: give it no scopes}
- goal: defaults
  wrong: |
    echo '{apiVersion: v1, kind: LimitRange, metadata: {name: a}, spec: {limits: [{type: Container, default: {cpu: 50m}}]}}' | kubectl -n shop apply -f -
    kubectl -n shop run tool --image=nginx:1.27
  says: New web Pods would be refused
