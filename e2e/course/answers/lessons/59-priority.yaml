- goal: queued
  wrong: |
    kubectl create priorityclass pushy --value=500; kubectl create priorityclass polite --value=500 --preemption-policy=Never
    for class in pushy polite; do kubectl patch deployment forecast -p "spec: {template: {spec: {priorityClassName: $class}}}"; sleep 10; done
  says: was preempted along the way
- {goal: first, wrong: kubectl scale deployment reports --replicas=0, says: Deployment default/reports}
