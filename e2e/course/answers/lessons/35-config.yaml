- goal: password
  wrong: |
    kubectl create configmap db --from-literal=DB_PASSWORD=comet-tail-42; kubectl set env deployment/api --from=configmap/db
  says: stored somewhere else
- goal: use
  wrong: |
    kubectl set env deployment/web --from=configmap/shop --keys=banner; kubectl set image deployment/web web=orrery.dev/shop/web:2.0
  says: no longer runs the image
- goal: password
  wrong: |
    kubectl patch secret mail -p 'stringData: {DB_PASSWORD: comet-tail-42}'; kubectl set env deployment/api --from=secret/mail
  says: stored somewhere else
- goal: password
  wrong: kubectl set env deployment/api DB_PASSWORD=comet-tail-42
  says: written in the Deployment
- goal: password
  valid: |
    sleep 1; kubectl create secret generic login --from-literal=key=comet-tail-42
    kubectl patch deployment api -p 'spec: {template: {spec: {volumes: [{name: login, secret: {secretName: login}}], containers: [{name: api, volumeMounts: [{name: login, mountPath: /login}]}]}}}'
    kubectl set env deployment/api DB_PASSWORD- DB_PASSWORD_FILE=/login/key
- goal: password
  wrong: |
    kubectl create secret generic db --from-literal=DB_PASSWORD=comet-tail-42; kubectl get deployment api -o yaml | sed s/not-really-secret/comet-tail-42/ | kubectl apply -f -; kubectl set env deployment/api --from=secret/db
  says: the password in the Deployment's last-applied-configuration annotation
- goal: password
  wrong: |
    kubectl create secret generic pg --from-literal=DB_PASSWORD=not-really-secret; kubectl set env deployment/api --from=secret/pg
  says: still has the old password
- goal: create
  valid: |
    echo 'Summer sale' > banner; kubectl create configmap shop --from-file=banner
