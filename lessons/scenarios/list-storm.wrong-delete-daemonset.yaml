# expect-message: the old Pods still run
timeline:
- name: repair
  at: 20s
  do:
    run: |
      kubectl delete daemonset agent -n inventory
