# Reboots the node
- goal: killed
  wrong: |
    ssh node-1 reboot || true
  says: You killed nginx
# New Pod with a crashing helper
- goal: resized
  wrong: |
    kubectl get pod web -o yaml | sed 's/64Mi/128Mi/' | kubectl replace --force -f -; sleep 8; ssh node-1 pkill -KILL sleep
  says: This is a new Pod
# Tries each in turn
- goal: traced
  wrong: |
    kubectl scale deploy worker -n billing --replicas=0; sleep 3; kubectl scale deploy worker -n billing --replicas=1; kubectl scale deploy worker -n shipping --replicas=0
  says: You have stopped the worker of another team
