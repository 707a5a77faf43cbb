# Refuse the agent's requests, so that the controller manager can return and remove it.
timeline:
- name: repair
  at: 20s
  do:
    run: |
      kubectl delete clusterrolebinding inventory
      kubectl delete daemonset agent -n inventory
