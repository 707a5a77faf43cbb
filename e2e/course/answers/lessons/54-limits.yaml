- goal: survives
  wrong: kubectl delete pod cache --now; kubectl set resources deployment/report --requests=memory=1Gi --limits=memory=1Gi
  says: cache
- {goal: survives, wrong: kubectl set resources deployment/report --limits=memory=2900Mi, says: protects too little}
- goal: guaranteed
  wrong: |
    kubectl run payments --image=nginx:1.27 --override-type=strategic --overrides='{"spec": {"containers": [{"name": "payments", "resources": {"limits": {"cpu": "2", "memory": "64Mi"}}}]}}'
  says: about 100m
- goal: fast
  valid: |
    kubectl rollout undo deployment web; kubectl create configmap web --from-literal=CPU_MS=40; kubectl set env deployment/web --from=configmap/web
- goal: fast
  wrong: |
    kubectl set resources deployment/web --limits=cpu=300m
  says: With this limit
- goal: guaranteed
  wrong: |
    echo '{apiVersion: v1, kind: Pod, metadata: {name: payments}, spec: {containers: [{name: a, image: "nginx:1.27", resources: {limits: {cpu: 50m, memory: 32Mi}}}]}}' | kubectl apply -f -
  says: "payments must run nginx:1.27"
- goal: fast
  valid: |
    kubectl set resources deployment/web --limits=cpu=1 --requests=cpu=40m
- goal: fast
  valid: |
    kubectl set resources deployment/web --limits=cpu=0 --requests=cpu=0
