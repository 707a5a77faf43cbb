title: The scheduler cannot start
level: 2
stage: schedule
symptoms: [release-stuck, replicas-missing, site-down]
needs: [server]
variables:
  mistake:
  - {right: leader-elect=, wrong: leader-election=, shown: unknown flag}
  - {right: kubeconfig=/etc/kubernetes/scheduler.conf, wrong: kubeconfig=/etc/kubernetes/scheduler.config, shown: scheduler.config}
inject: |
  ssh control-plane "sed -i s,--<<mistake.right>>,--<<mistake.wrong>>, /etc/kubernetes/manifests/kube-scheduler.yaml"
  sleep 5
evidence:
- {run: kubectl get pods -A, shows: Pending}
- {run: kubectl logs -n kube-system kube-scheduler-control-plane, shows: <<mistake.shown>>}
repair: ssh control-plane "sed -i s,--<<mistake.wrong>>,--<<mistake.right>>, /etc/kubernetes/manifests/kube-scheduler.yaml"
test:
- run: kubectl create deployment orrery-new --image=nginx:1.27
  expect: deployment('orrery-new').pods.exists(p, p.node != '')
  within: 30s
  say: The Pods of a new Deployment would not start.
why: scheduler
hints:
- The new Pods of <<name>> are Pending without any event. Check the Pods in `kube-system`.
- Correct `--<<mistake.wrong>>` in `/etc/kubernetes/manifests/kube-scheduler.yaml` on the control plane node.
explanation: >-
  The scheduler's static Pod manifest had `--<<mistake.wrong>>`, so it exited at each start. Running Pods do not need it,
  but new ones got no node, and no event either.
lesson: control-plane
docs: https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
