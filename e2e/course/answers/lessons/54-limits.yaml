- goal: survives
  wrong: kubectl delete pod cache --now; kubectl set resources deployment/report --requests=memory=1Gi --limits=memory=1Gi
  says: cache
- {goal: survives, wrong: kubectl set resources deployment/report --limits=memory=2900Mi, says: protects too little}
- goal: guaranteed
  wrong: |
    kubectl run payments --image=nginx:1.27 --override-type=strategic --overrides='{"spec": {"containers": [{"name": "payments", "resources": {"limits": {"cpu": "2", "memory": "64Mi"}}}]}}'
  says: about 100m
