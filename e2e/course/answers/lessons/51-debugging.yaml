- {goal: crash, wrong: kubectl set env deployment/api DB_TIMEOUT_MS-, says: without the timeout}
- goal: errors
  wrong: |
    kubectl create deployment db --image=postgres:17; kubectl set env deployment/db POSTGRES_USER=shop POSTGRES_PASSWORD=not-really-secret; kubectl expose deployment db --port=5432
  says: answers for the Service db
- {goal: errors, valid: kubectl create service externalname db --external-name=db.warehouse.svc.cluster.local}
- goal: inside
  wrong: kubectl debug $(kubectl get pods -l app=reviews -o name) --image=busybox:1.37 -- true
  says: none whose request
