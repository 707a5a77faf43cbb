# Give each run a deadline, and delete what has piled up.
timeline:
- name: deadline
  at: 40s
  do:
    patch: {object: cronjob/preview, namespace: ci, with: {spec: {jobTemplate: {spec: {activeDeadlineSeconds: 50}}}}}
- name: clean-up
  at: 42s
  do:
    kubectl: delete jobs --all -n ci
- name: end-pressure-early
  at: 50s
  do:
    run: {node: node-1, line: systemctl restart kubelet}
