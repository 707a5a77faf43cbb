- goal: create
  wrong: |
    sleep 1; sed '/clusterIP/d; s/^  selector: {app: db}/&\n  ports: [{port: 8080}]/' db.yaml | kubectl apply -f -
  says: headless
- {goal: restore, wrong: kubectl scale statefulset db --replicas=9, says: asks for 9}
