title: The controller manager does not run one of its controllers
level: 2
symptoms: [release-stuck, replicas-missing]
needs: [server]
variables:
  controller: [replicaset, deployment]
inject: |
  ssh control-plane "sed -i 's/--controllers=[*]/--controllers=-<<controller>>,*/' /etc/kubernetes/manifests/kube-controller-manager.yaml"
  sleep 5
evidence:
- {run: "kubectl get deployments,replicasets -n <<namespace>>", shows: <<name>>}
- {run: kubectl describe pod -n kube-system kube-controller-manager-control-plane, shows: --controllers=-<<controller>>}
repair: ssh control-plane "sed -i s/=-<<controller>>,/=/ /etc/kubernetes/manifests/kube-controller-manager.yaml"
keep:
- expect: >-
    ['bootstrap-?signer', 'token-?cleaner'].all(name, pods('component=kube-controller-manager', 'kube-system').all(p,
    p.object.spec.containers.exists(c, (c.command + c.?args.orValue([])).join(' ').matches('[=, ]' + name))))
  say: The controller manager no longer runs `bootstrapsigner` and `tokencleaner`. `*` leaves them out, and `kubeadm join` relies on them.
test:
- run: kubectl create deployment orrery-new --image=nginx:1.27
  expect: deployment('orrery-new').pods.exists(p, p.node != '')
  within: 30s
  say: The Pods of a new Deployment would not start.
- run: kubectl create namespace orrery-new && sleep 2 && kubectl -n orrery-new create job trial --image=busybox:1.37 -- true
  expect: pods('', 'orrery-new').size() > 0
  say: Deployments work again, but other controllers do not run.
why: turns the <<controller>> controller off
hints:
- Nothing acts on the change to <<name>>, and there are no events. Which component should? Read its Pod in `kube-system`.
- Remove `-<<controller>>` from `--controllers` in `/etc/kubernetes/manifests/kube-controller-manager.yaml`.
explanation: >-
  The controller manager was started with `--controllers=-<<controller>>`, which turns that controller off. The API server
  still stored every change, but nothing reconciled it.
lesson: controllers
docs: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/
