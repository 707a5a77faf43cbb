title: Make seccomp the default on a node
competencies: [S3.4, C2.4, C2.5]
track: security
minutes: 5
nodes: 1
host: <<node>>
variables:
  replicas: [1, 2]
deployments: [{name: <<app>>, replicas: <<replicas>>, image: "busybox:1.37", script: exec sleep 86400, pod: {terminationGracePeriodSeconds: 1, nodeSelector: {kubernetes.io/hostname: <<node>>}, tolerations: [{key: dedicated, operator: Exists}]}}]
text: Containers on `<<node>>` that name no seccomp profile must get the runtime's default one. That includes the running Pods of `<<app>>`, whose Deployment you must not edit.
docs: [https://kubernetes.io/docs/tutorials/security/seccomp/#enable-the-use-of-runtimedefault-as-the-default-seccomp-profile-for-all-workloads]
unchanged: [Deployment/<<app>>]
allow: [ConfigMap/kubelet-config data]
checks:
- text: A new container on the node runs under a profile that it does not name.
  test:
  - run: kubectl -n <<ns>> delete pods -l app=<<app>> && kubectl -n <<ns>> rollout status deployment <<app>> && kubectl -n <<ns>> exec deployment/<<app>> -- cat /proc/1/status
    expect: output.matches('Seccomp:\\s2')
    within: 0s
    say: A new container is unconfined.
- text: Every container runs under a profile that it does not name, and so do new ones after a reboot.
  points: 2
  expect: <<workload>>.rolledOut && <<workload>>.ready == <<replicas>>
  test:
  - run: for pod in {{ <<workload>>.pods.map(p, p.name).join(' ') }}; do kubectl -n <<ns>> exec $pod -- grep Seccomp /proc/1/status; done
    expect: output.findAll('Seccomp:\\s2').size() == <<replicas>>
    within: 0s
    say: A running container is unconfined. The default reaches only containers that start after the kubelet has loaded it.
  - {node: <<node>>, run: reboot, wait: 45s}
  - run: kubectl -n <<ns>> delete pods -l app=<<app>> && kubectl -n <<ns>> rollout status deployment <<app>> && kubectl -n <<ns>> exec deployment/<<app>> -- cat /proc/1/status
    expect: output.matches('Seccomp:\\s2')
    within: 0s
    say: After a reboot of the node, a new container is unconfined.
hint: This is a setting of the kubelet, in `/var/lib/kubelet/config.yaml`. A container gets its profile when it starts.
explanation: The kubelet's `seccompDefault` applies when a container is created, so running containers must be replaced. It does not show in the Pod's spec.
solution:
- node: <<node>>
  line: "echo 'seccompDefault: true' >> /var/lib/kubelet/config.yaml && systemctl restart kubelet"
- kubectl rollout restart deployment <<app>>
wrong:
- {why: Leaves the running container, edit: {rollout restart: get}}
