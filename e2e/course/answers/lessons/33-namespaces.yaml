- {goal: both, wrong: kubectl set env deployment/dashboard CALLS- TEXT='production data staging data', says: must fetch from both}
- goal: cleanup
  wrong: |
    kubectl -n staging delete all --all
  says: exists, but should not
- goal: cleanup
  valid: |
    kubectl delete ns -l kubernetes.io/metadata.name=staging --wait=false
- goal: call
  wrong: |
    kubectl -n staging run other --image=busybox:1.37 --restart=Never -- wget -qO- http://api
  says: not in /tmp/reply
- goal: staging
  wrong: |
    kubectl -n staging run api --image=orrery.dev/server:1 --env=TEXT='staging data'; kubectl -n staging expose pod api --port=80 --target-port=8080
  says: needs a Deployment and a Service
- goal: both
  wrong: |
    kubectl -n production set env deployment/api CALLS=http://api.staging; kubectl set env deployment/dashboard CALLS=http://api.production
  says: new variable CALLS
- goal: namespace
  valid: |
    kubectl create ns staging; kubectl label ns staging pod-security.kubernetes.io/warn=baseline; kubectl -n staging create quota q --hard=pods=20
- goal: staging
  wrong: |
    kubectl -n staging create deployment api --image=orrery.dev/server:1; kubectl -n staging set env deployment/api TEXT='staging data' CALLS=http://api.production; kubectl -n staging expose deployment api --port=80 --target-port=8080
  says: staging must respond with its own text
- goal: cleanup
  valid: |
    kubectl set env deployment/dashboard CALLS=http://api.production; kubectl delete pod client --now; kubectl delete ns staging
- goal: cleanup
  valid: |
    kubectl delete namespace staging; kubectl delete deployment,service dashboard
- goal: both
  valid: |
    kubectl delete pod client --now; kubectl set env deployment/dashboard CALLS='http://api.production http://api.staging'
