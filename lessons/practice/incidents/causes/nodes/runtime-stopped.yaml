title: The container runtime is stopped
level: 2
symptoms: [node-unhealthy]
needs: [entrance, standard]
note: "Platform team: this week's package updates are going out."
prepare: |
  ssh <<node>> bash <<'END'
  apt-get install -y --allow-downgrades --allow-change-held-packages kubeadm=1.36.2-1.1 kubectl=1.36.2-1.1
  apt-mark hold kubeadm
  : > /var/log/apt/history.log
  : > /var/log/dpkg.log
  cat > update-packages.sh <<EOF
  #!/bin/bash
  set -e
  systemctl disable --now containerd
  apt-get update
  apt-get install -y kubectl
  apt-get install -y kubeadm
  systemctl enable --now containerd
  EOF
  END
inject: |
  ssh <<node>> 'tee -a ~/.bash_history | bash' <<'END'
  bash update-packages.sh > /var/log/update-packages.log 2>&1
  df -h
  exit
  du -sh /var/log
  ss -tln
  apt-mark showhold
  exit
  uptime
  ls /var/log
  cat /etc/os-release
  ps aux | head
  exit
  END
evidence:
- {run: kubectl describe node <<node>>, shows: container runtime is down}
- {run: ssh <<node>> systemctl status containerd, shows: inactive}
- {run: ssh <<node>> cat /var/log/apt/history.log, shows: "Upgrade: kubectl"}
- {run: ssh <<node>> cat .bash_history, shows: update-packages.sh}
- {run: ssh <<node>> cat update-packages.sh /var/log/update-packages.log, shows: Held packages were changed}
mitigate: kubectl drain <<node>> --ignore-daemonsets --delete-emptydir-data --skip-wait-for-delete-timeout=1
repair: |
  ssh <<node>> systemctl enable --now containerd
  kubectl uncordon <<node>>
restartRepairs: true
why: runtime
hints:
- The kubelet still reports. Read the message of the node's Ready condition.
- Start containerd on the machine, and enable it so that it also starts after a reboot.
explanation: >-
  The script `/root/update-packages.sh` on <<node>> stopped and disabled containerd, and upgraded kubectl. It then failed on
  the held package kubeadm, and exited before it had started containerd again. The kubelet could no longer ask containerd about
  containers, and reported the Node as not ready. The containers themselves kept running under their shims.
culprits:
- {type: machine, name: <<node>>}
- {type: object, key: nodes/<<node>>}
question: cause
change: A package update stopped containerd on <<node>>, and failed before starting it again
prevention: >-
  Drain a node before you update it, and uncordon it only when it is Ready again. A script that stops a service must
  start it again after an error too, for example with `trap`.
lesson: runtimes
docs: https://kubernetes.io/docs/setup/production-environment/container-runtimes/
