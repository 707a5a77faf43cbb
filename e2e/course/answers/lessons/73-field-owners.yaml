- goal: resolved
  wrong: |
    sed -i 's/replicas: 2/replicas: 0/' web.yaml; kubectl apply --server-side --field-manager=pipeline --force-conflicts -f web.yaml
  says: at least two replicas
- goal: applied
  wrong: |
    kubectl create deployment web --image=nginx:1.27 --dry-run=client -o yaml > web.yaml
    kubectl apply --server-side --field-manager=pipeline -f web.yaml; sed -i 's/replicas: 1/replicas: 2/' web.yaml
  says: "still needs two ready replicas of nginx:1.27"
- goal: resolved
  wrong: |
    sed 's/replicas: 2/replicas: 4/' web.yaml > four.yaml; sed s/1.27/typo/ four.yaml > web.yaml; kubectl apply --server-side --field-manager=pipeline -f four.yaml
  says: The Deployment differs from ~/web.yaml
- goal: handed-over
  valid: |
    kubectl autoscale deployment web --min=3 --max=6 --cpu=50%; kubectl wait deployment web --for=jsonpath='{.spec.replicas}'=3 --timeout=60s
    sed -i '/replicas:/d; s/resources: {}/resources: {requests: {cpu: 100m}}/' web.yaml; kubectl apply --server-side --field-manager=pipeline -f web.yaml
- goal: handed-over
  wrong: |
    kubectl delete deployment web; sed -i '/replicas:/d' web.yaml; kubectl apply --server-side --field-manager=pipeline -f web.yaml; kubectl autoscale deployment web --min=2 --max=6
  says: The Deployment dropped to one replica or none
- goal: handed-over
  wrong: |
    kubectl scale deployment web --replicas=3; sed -i '/replicas:/d' web.yaml; kubectl apply --server-side --field-manager=pipeline -f web.yaml
    echo '{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {scaleTargetRef: {apiVersion: extensions/v1beta1, kind: Deployment, name: web}, minReplicas: 2, maxReplicas: 6}}' | kubectl apply -f -
  says: No HorizontalPodAutoscaler targets the Deployment web of apps/v1 yet
- goal: resolved
  wrong: |
    kubectl delete deployment web; kubectl apply --server-side --field-manager=pipeline -f web.yaml
  says: Deleting the Deployment took the application down
# Replaces the Deployment without its Pods
- goal: resolved
  valid: |
    kubectl delete deploy web --cascade=orphan; kubectl apply --server-side --field-manager=pipeline -f web.yaml
# Two autoscalers
- goal: handed-over
  wrong: |
    kubectl autoscale deployment web --min=5 --max=8; kubectl autoscale deployment web --name=second --min=2 --max=3; sleep 40
    sed -i '/replicas:/d' web.yaml; kubectl apply --server-side --field-manager=pipeline -f web.yaml
  says: Two HPAs target web
