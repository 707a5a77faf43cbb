- goal: cart
  wrong: kubectl expose $(kubectl get pods -l component=cache -o name) --name=carts --port=6379; kubectl set selector service carts pod-template-hash=$(kubectl get pods -l component=cache -o jsonpath='{.items[0].metadata.labels.pod-template-hash}')
  says: which the next release changes
- {goal: cart, valid: kubectl expose deployment redis --name=carts --cluster-ip=None}
- {goal: expose, wrong: kubectl expose deployment api --port=80 --target-port=8080 --type=NodePort, says: opens the API}
- {goal: replace, wrong: kubectl label pods -l app=api app=old --overwrite, says: Original Pods still present}
- {goal: cart, valid: kubectl expose deployment redis; kubectl create service externalname carts --external-name=redis.default.svc.cluster.local}
- goal: cart
  wrong: |
    kubectl patch deployment redis -p 'spec: {template: {metadata: {labels: {app: carts}}}}'; kubectl create service clusterip carts --tcp=6379
  says: was changed
- goal: expose
  valid: |
    echo '{apiVersion: v1, kind: Service, metadata: {name: api}, spec: {ipFamilyPolicy: PreferDualStack, externalIPs: [], selector: {app: api}, ports: [{name: http, appProtocol: http, port: 80, targetPort: 8080}]}}' | kubectl apply -f -
- goal: replace
  valid: |
    kubectl set image deployment/api api=orrery.dev/shop/api:2.0
- goal: cart
  valid: |
    kubectl expose deployment redis; kubectl -n kube-system get cm coredns -o yaml | sed 's/^\( *\)ready$/&\n\1rewrite name carts.default.svc.cluster.local redis.default.svc.cluster.local/' | kubectl replace -f -; kubectl -n kube-system rollout restart deployment coredns
- goal: cart
  valid: |
    kubectl expose deployment redis --name=carts; echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: redis}, spec: {podSelector: {matchLabels: {component: cache}}, ingress: [{from: [{podSelector: {matchLabels: {app: api}}}]}]}}' | kubectl apply -f -
