- {goal: cache, wrong: kubectl create deployment cache --image=redis:7 --replicas=2 -- sleep 9999, says: Redis does not answer}
- goal: cache
  wrong: |
    kubectl create deployment cache --image=redis:6 --replicas=2
  says: must use the image redis:7
- goal: cache
  valid: |
    kubectl create deployment cache --image=docker.io/library/redis:7 -- redis-server --appendonly no; kubectl scale deployment cache --replicas=2
- {goal: replaced, wrong: kubectl scale deployment web --replicas=4; sleep 5; kubectl scale deployment web --replicas=3, says: still the original three}
- {goal: back, wrong: kubectl set image deployment/web web=nginx:latest, says: must run nginx:1.27}
- {goal: cache, wrong: kubectl create deployment cache --image=redis:7 --replicas=2; kubectl scale deployment web --replicas=1, says: fewer than its 5 replicas}
