- {goal: cache, wrong: kubectl create deployment cache --image=redis:7 --replicas=2 -- sleep 9999, says: Redis does not answer}
- goal: cache
  wrong: |
    kubectl create deployment cache --image=redis:6 --replicas=2
  says: but should be `redis:7`
- goal: cache
  valid: |
    kubectl create deployment cache --image=docker.io/library/redis:7 -- redis-server --appendonly no; kubectl scale deployment cache --replicas=2
- {goal: replaced, wrong: kubectl scale deployment web --replicas=4; sleep 5; kubectl scale deployment web --replicas=3, says: have not deleted one}
- {goal: back, wrong: kubectl set image deployment/web web=orrery.dev/shop/site:2.0, says: must run orrery.dev/shop/site:1.0}
- {goal: cache, wrong: kubectl create deployment cache --image=redis:7 --replicas=2; kubectl scale deployment web --replicas=1, says: fewer than its 5 replicas}
- goal: replaced
  wrong: |
    kubectl scale deployment web --replicas=2; sleep 5; kubectl scale deployment web --replicas=3
  says: deleted one of the three Pods yet
- goal: replaced
  wrong: |
    kubectl rollout restart deployment web
  says: deleted one of the three Pods yet
- goal: cache
  wrong: |
    kubectl create deployment cache --image=redis:7 --replicas=2 -- redis-server --bind 127.0.0.1
  says: Redis does not answer the web Pods
- goal: cache
  wrong: |
    echo '{apiVersion: apps/v1, kind: Deployment, metadata: {name: cache}, spec: {replicas: 2, selector: {matchLabels: {app: cache}}, template: {metadata: {labels: {app: cache}}, spec: {containers: [{name: a, image: "redis:7", livenessProbe: {httpGet: {port: 80}}}]}}}}' | kubectl apply -f -
  says: has 0 of 2 Pods ready
