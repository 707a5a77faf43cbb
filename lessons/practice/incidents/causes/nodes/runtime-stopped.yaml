title: The container runtime is stopped
level: 2
symptoms: [node-unhealthy]
needs: [entrance, standard]
note: "Platform team: this week's package updates are going out."
inject: ssh <<node>> systemctl disable --now containerd
evidence:
- {run: kubectl describe node <<node>>, shows: container runtime is down}
- {run: ssh <<node>> systemctl status containerd, shows: inactive}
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
  An interrupted package update left containerd on <<node>> stopped and disabled. The kubelet could no longer ask it about
  containers, and reported the Node as not ready. The containers themselves kept running under their shims.
culprits:
- {type: machine, name: <<node>>}
- {type: object, key: nodes/<<node>>}
change: An interrupted package update stopped containerd on <<node>>
prevention: >-
  Drain a node before you update its runtime, and uncordon it only when it is Ready again. Exclude containerd and the
  kubelet from unattended updates.
lesson: runtimes
docs: https://kubernetes.io/docs/setup/production-environment/container-runtimes/
