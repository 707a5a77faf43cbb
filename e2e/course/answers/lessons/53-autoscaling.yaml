- goal: shrink
  wrong: |
    kubectl patch hpa web -p 'spec: {behavior: {scaleDown: {stabilizationWindowSeconds: 0}, scaleUp: {selectPolicy: Disabled}}}'
  says: would not scale up
- goal: shrink
  wrong: |
    kubectl patch hpa web -p 'spec: {behavior: {scaleDown: {stabilizationWindowSeconds: 60, selectPolicy: Disabled}}}'; sleep 45; kubectl scale deployment web --replicas=1; sleep 60
  says: would not return to it
- goal: shrink
  valid: |
    kubectl get hpa web -o json | jq '.spec.behavior = {scaleDown: {stabilizationWindowSeconds: 60, policies: [{type: "Pods", value: 1, periodSeconds: 5}]}}' | kubectl replace -f -
- goal: absorb
  wrong: |
    kubectl patch hpa web -p 'spec: {maxReplicas: 6, behavior: {scaleUp: {selectPolicy: Disabled}}}'; kubectl scale deployment web --replicas=4; sleep 100
  says: would not have added them
- goal: create
  wrong: |
    echo '{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 2, metrics: [{type: ContainerResource, containerResource: {name: cpu, container: web, target: {type: Utilization, averageUtilization: 50}}}]}}' | kubectl apply -f -
  says: but should be `server`
- goal: absorb
  wrong: |
    kubectl patch hpa web -p 'spec: {maxReplicas: 10000}'
  says: The maximum also caps what a flood of requests can cost
- goal: shrink
  wrong: |
    kubectl patch hpa web -p 'spec: {behavior: {scaleDown: {stabilizationWindowSeconds: 30}, scaleUp: {stabilizationWindowSeconds: 120}}}'
  says: The HPA is back at one replica
- goal: shrink
  wrong: |
    kubectl patch hpa web -p 'spec: {behavior: {scaleDown: {stabilizationWindowSeconds: 60}, scaleUp: {stabilizationWindowSeconds: 60}}}'
  says: The HPA is back at one replica, but would not scale up as quickly for the next rush
- goal: shrink
  wrong: |
    kubectl patch hpa web -p 'spec: {behavior: {scaleDown: {stabilizationWindowSeconds: 30}, scaleUp: {stabilizationWindowSeconds: 30}}}'
  says: The HPA is back at one replica, but would not scale up as quickly for the next rush
- goal: shrink
  wrong: |
    kubectl patch hpa web -p 'spec: {behavior: {scaleDown: {stabilizationWindowSeconds: 30}, scaleUp: {policies: [{type: Pods, value: 1, periodSeconds: 60}]}}}'
  says: The HPA is back at one replica, but would not scale up as quickly for the next rush
# Writes the quantities as 1e-1 and 1000m
- goal: measure
  valid: |
    kubectl set resources deployment web --requests=cpu=1e-1 --limits=cpu=1000m
