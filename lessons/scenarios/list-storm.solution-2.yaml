# Make the agent ask only for its own node's Pods, and replace its Pods by hand.
timeline:
- name: repair
  at: 20s
  do:
    run: |
      kubectl get daemonset agent -n inventory -o json |
        sed 's|/api/v1/pods|&?fieldSelector=spec.nodeName=$NODE|' | kubectl replace -f -
      kubectl delete pods --all -n inventory
