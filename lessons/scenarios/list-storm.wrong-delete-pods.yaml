# expect-message: the load came back
timeline:
- name: repair
  at: 20s
  do:
    run: |
      kubectl delete pods --all -n inventory
