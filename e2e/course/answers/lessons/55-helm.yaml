- goal: own
  wrong: helm install blog demo/apache -n staging --create-namespace; kubectl -n staging scale deployment --all --replicas=3
  says: does not ask for them
- {goal: broken, wrong: kubectl set image deployment/shop-nginx '*=nginx:typo', says: Helm knows nothing}
- goal: own
  wrong: helm install blog demo/nginx -n staging --create-namespace --set replicaCount=3,image.repository=httpd,image.tag=2.4
  says: from another chart
