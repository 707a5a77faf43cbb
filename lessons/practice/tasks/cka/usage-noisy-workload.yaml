title: Find and limit the largest CPU user
competencies: [A4.3]
track: policy
minutes: 5
variables:
  role:
  - {busy: encoder, second: importer, third: renderer}
  - {busy: importer, second: renderer, third: encoder}
  - {busy: renderer, second: encoder, third: importer}
  limit: [100, 150, 200]
deployments:
- {name: <<role.busy>>, image: polinux/stress, container: {command: [stress, --cpu, "1"], resources: {requests: {cpu: 20m}, limits: {cpu: 400m}}}}
- {name: <<role.second>>, script: sleep infinity, container: {resources: {requests: {cpu: 100m}, limits: {cpu: 800m}}}}
- {name: <<role.third>>, image: polinux/stress, container: {command: [stress, --vm, "1", --vm-bytes, 90M, --vm-hang, "0"], resources: {requests: {cpu: 50m}, limits: {cpu: 600m}}}}
setup: sleep 30
text: One Deployment in this namespace uses far more CPU than the others. Limit each of its Pods to <<limit>>m of CPU, and keep its program running. Do not change the other Deployments.
docs: [https://kubernetes.io/docs/reference/kubectl/generated/kubectl_top/kubectl_top_pod/]
unchanged: [Deployment/<<role.second>>|<<role.third>>]
let:
  app: deployment('<<role.busy>>', '<<ns>>')
checks:
- text: The busiest Deployment runs with the limit, and the others are unchanged.
  expect: >-
    app.ready >= 1 && app.rolledOut
    && (app.containers + [app.podSpec]).exists(each, amount(each.?resources.?limits.?cpu.orValue('0')) == amount('<<limit>>m'))
hint: "`kubectl top pods` shows what Pods use, which can differ from what they request."
explanation: "`kubectl top pods --sort-by=cpu` shows usage. Requests and limits only say what a container reserves and may use."
solution: kubectl set resources deployment <<role.busy>> --limits=cpu=<<limit>>m
wrong:
- {why: Picks the largest request, edit: {<<role.busy>>: <<role.second>>}}
- {why: Limits all of them, edit: {<<role.busy>>: --all}}
right:
- why: Sets the request too, in cores
  run: kubectl set resources deployment <<role.busy>> --limits=cpu=0.<<limit>> --requests=cpu=0.<<limit>>
- why: Limits the Pod instead of its container
  run: |
    kubectl patch deployment <<role.busy>> -p 'spec: {template: {spec: {resources: {limits: {cpu: <<limit>>m}}, containers: [{name: main, resources: {limits: null}}]}}}'
