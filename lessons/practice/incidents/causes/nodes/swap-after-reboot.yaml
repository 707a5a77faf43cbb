title: A node has turned its swap on again at a reboot
level: 2
symptoms: [node-unhealthy]
needs: [entrance, standard]
note: "Platform team: we are undoing manual changes on the machines, and start with <<node>>."
prepare: ssh <<node>> "sed '/ swap / s/^#//' /etc/fstab > /etc/fstab.orig"
inject: |
  ssh <<node>> 'tee -a ~/.bash_history | bash' <<'END'
  ls /etc/*.orig
  cp /etc/fstab.orig /etc/fstab
  reboot
  exit
  df -h
  crictl images
  uname -r
  exit
  date
  ls -la
  whoami
  free -m
  exit
  END
evidence:
- {run: kubectl describe node <<node>>, shows: Kubelet stopped posting node status}
- {run: ssh <<node>> journalctl -u kubelet -n 20, shows: running with swap on is not supported}
- {run: ssh <<node>> grep ^/ /etc/fstab, shows: swap}
- {run: ssh <<node>> cat .bash_history, shows: cp /etc/fstab.orig /etc/fstab}
mitigate: kubectl drain <<node>> --ignore-daemonsets --delete-emptydir-data --skip-wait-for-delete-timeout=1
repair: |
  ssh <<node>> "swapoff -a && sed -i '/ swap / s/^/#/' /etc/fstab && systemctl restart kubelet"
  kubectl uncordon <<node>>
shortcuts:
- ssh <<node>> "swapoff -a && systemctl restart kubelet"
why: swap
hints:
- The node has stopped reporting. On the machine, read `journalctl -u kubelet`.
- Run `swapoff -a`, and take the swap line out of `/etc/fstab` so that it stays off.
explanation: >-
  Swap on <<node>> had been turned off, but the platform team restored the original `/etc/fstab`, which has a line for it. A
  reboot turned it on again, and the kubelet refuses to start with swap unless `failSwapOn` is false.
culprits:
- {type: machine, name: <<node>>}
- {type: object, key: nodes/<<node>>}
question: cause
change: The platform team restored the swap line in /etc/fstab of <<node>>, and rebooted it
prevention: >-
  `swapoff -a` lasts only until the next boot, so also remove swap from `/etc/fstab`. Reboot a new node once before it
  gets workloads.
lesson: prepare-hosts
docs: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/install-kubeadm/
