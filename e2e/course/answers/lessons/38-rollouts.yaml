- goal: switch
  wrong: |
    sleep 2; kubectl set env deployment/web CURRENCY=EUR; kubectl set image deployment/web web=orrery.dev/shop/web:3.1; kubectl rollout status deployment/web
  says: with its old version
- goal: switch
  valid: |
    sleep 2; kubectl set env deployment/web-green CURRENCY=EUR; kubectl patch deployment web-green -p 'spec: {replicas: 2, template: {metadata: {labels: {live: "yes"}}}}'; kubectl rollout status deployment/web-green; kubectl set selector service web live=yes
- goal: strategy
  wrong: |
    kubectl patch deployment web -p 'spec: {strategy: {type: RollingUpdate}}'
  says: not with more replicas
- goal: strategy
  wrong: |
    kubectl patch deployment web -p 'spec: {strategy: {type: RollingUpdate}, template: {spec: {containers: [{name: web, readinessProbe: null}]}}}'
  says: lost its readiness probe
- goal: switch
  wrong: |
    sleep 2; kubectl set env deployment/web-green CURRENCY=EUR; kubectl scale deployment web-green --replicas=2; kubectl rollout status deployment/web-green
    kubectl label pods -l app=web-green live=yes; kubectl set selector service web live=yes
  says: changed by hand
- goal: release
  wrong: |
    docker pull orrery.dev/shop/web:2.0; docker tag orrery.dev/shop/web:2.0 registry.internal/shop/web:3.0; docker push registry.internal/shop/web:3.0; kubectl set image deployment/web web=registry.internal/shop/web:3.0
  says: does not have the image orrery.dev/shop/web:3.0 yet
- goal: release
  valid: |
    docker pull orrery.dev/shop/web:3.0; kubectl set image deployment/web web=orrery.dev/shop/web:3.0@$(docker image inspect orrery.dev/shop/web:3.0 | jq -r '.[0].RepoDigests[0]' | cut -d@ -f2)
- goal: switch
  valid: |
    sleep 2; kubectl expose deployment web-green --name=preview --port=80 --target-port=8080 --type=NodePort; kubectl set env deployment/web-green CURRENCY=EUR; kubectl scale deployment web-green --replicas=2; kubectl rollout status deployment/web-green; kubectl set selector service web app=web-green
