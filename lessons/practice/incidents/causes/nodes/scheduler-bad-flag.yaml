title: The scheduler cannot start
level: 2
stage: schedule
symptoms: [release-stuck, replicas-missing]
needs: [server]
variables:
  flag: [{name: port, value: "0"}, {name: address, value: 127.0.0.1}]
note: "Security team: we are applying the hardening checklist from the old cluster."
inject: |
  ssh control-plane 'tee -a ~/.bash_history | bash' <<'END'
  sed -i 's/^    - kube-scheduler$/&\n    - --<<flag.name>>=<<flag.value>>/' /etc/kubernetes/manifests/kube-scheduler.yaml
  exit
  ls -la
  whoami
  free -m
  exit
  ip addr
  du -sh /var/log
  ss -tln
  apt-mark showhold
  exit
  END
evidence:
- {run: kubectl get pods -A, shows: Pending}
- {run: ssh control-plane cat .bash_history, shows: kube-scheduler.yaml}
- {run: kubectl logs -n kube-system kube-scheduler-control-plane, shows: "unknown flag: --<<flag.name>>"}
repair: ssh control-plane "sed -i /--<<flag.name>>=/d /etc/kubernetes/manifests/kube-scheduler.yaml"
test:
- run: kubectl create deployment orrery-new --image=nginx:1.27
  expect: deployment('orrery-new').pods.exists(p, p.node != '')
  within: 30s
  say: The Pods of a new Deployment would not start.
why: scheduler
hints:
- The new Pods of <<name>> are Pending without any event. Check the Pods in `kube-system`.
- Remove `--<<flag.name>>` from `/etc/kubernetes/manifests/kube-scheduler.yaml` on the control plane node.
explanation: >-
  An outdated checklist added `--<<flag.name>>=<<flag.value>>` to the scheduler. That flag was removed along with the insecure
  port, so the scheduler exited at each start. Running Pods do not need it, but new ones got no node, and no event either.
culprits:
- {type: machine, name: control-plane}
- {type: object, key: nodes/control-plane}
- {type: object, key: pods/kube-system/kube-scheduler-control-plane}
change: The security team added a flag that the scheduler no longer has
prevention: >-
  Check each flag against the reference of your Kubernetes version, and watch a static Pod restart after you edit its
  manifest. Alert when the scheduler's Lease is no longer renewed.
lesson: control-plane
docs: https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
