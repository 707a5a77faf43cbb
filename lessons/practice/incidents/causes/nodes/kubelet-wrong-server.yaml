title: The kubelet has an address at which no API server listens
level: 2
symptoms: [node-unhealthy]
needs: [entrance, standard]
note: "Platform team: we are preparing the machines for a second control plane node."
inject: |
  ssh <<node>> 'tee -a ~/.bash_history | bash' <<'END'
  sed -i "s#server: .*#server: https://127.0.0.1:6443#" /etc/kubernetes/kubelet.conf # for the local API proxy
  systemctl restart kubelet
  exit
  ls /var/log
  cat /etc/os-release
  ps aux | head
  exit
  cat /etc/hosts
  ip route
  df -h
  crictl images
  exit
  END
evidence:
- {run: ssh <<node>> systemctl status kubelet, shows: running}
- {run: ssh <<node>> cat .bash_history, shows: for the local API proxy}
- {run: ssh <<node>> journalctl -u kubelet -n 20, shows: "127.0.0.1:6443"}
mitigate: kubectl drain <<node>> --ignore-daemonsets --delete-emptydir-data --skip-wait-for-delete-timeout=1
repair: |
  ssh <<node>> 'sed -i s/127.0.0.1:6443/10.0.0.10:6443/ /etc/kubernetes/kubelet.conf && systemctl restart kubelet'
  kubectl uncordon <<node>>
why: 127\.0\.0\.1
hints:
- The node has stopped reporting, although its kubelet runs. Read `journalctl -u kubelet`.
- Give `/etc/kubernetes/kubelet.conf` the `server` that the other nodes have, and restart the kubelet.
explanation: >-
  The platform team pointed the kubelet on <<node>> at a local proxy for the API servers, which was not installed yet. The
  kubelet ran, but could neither renew its Lease nor learn of new Pods.
culprits:
- {type: machine, name: <<node>>}
- {type: object, key: nodes/<<node>>}
question: cause
change: The platform team pointed the kubelet on <<node>> at an address where no API server listens
prevention: >-
  Test a new address from the node, for example with a request for `/readyz`, before you put it into `kubelet.conf`.
  Drain a node before you change its kubelet.
lesson: kubeadm
docs: https://kubernetes.io/docs/tasks/debug/debug-cluster/
