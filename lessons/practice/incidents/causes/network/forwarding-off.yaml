title: IP forwarding is off on one node
level: 2
symptoms: [some-errors]
needs: [client, standard]
variables:
  file: [security-baseline.conf, zz-hardening.conf]
# So that the load balancer stops using a drained node.
earlier:
  message: Log the real addresses of clients in <<name>>
  patch:
    Service/<<name>>: {spec: {externalTrafficPolicy: Local}}
note: "Security team: the new baseline for Linux servers is on trial."
inject: |
  ssh <<node>> 'tee -a ~/.bash_history | bash' <<'END'
  echo net.ipv4.ip_forward = 0 > /etc/sysctl.d/<<file>>
  sysctl --system
  exit
  uptime
  ls /var/log
  cat /etc/os-release
  exit
  ps aux | head
  cat /etc/hosts
  ip route
  df -h
  exit
  END
evidence:
- {run: kubectl get pods -A -o wide, shows: <<node>>}
- {run: ssh <<node>> sysctl net.ipv4.ip_forward, shows: net.ipv4.ip_forward = 0}
- {run: ssh <<node>> grep -r ip_forward /etc/sysctl.d, shows: "<<file>>:net.ipv4.ip_forward = 0"}
mitigate: kubectl drain <<node>> --ignore-daemonsets --delete-emptydir-data
repair: |
  ssh <<node>> 'rm /etc/sysctl.d/<<file>> && sysctl --system'
  kubectl uncordon <<node>>
test:
- node: <<node>>
  run: |
    sysctl -n net.ipv4.ip_forward | grep 1 && sysctl -w net.ipv4.ip_forward=0 &&
      systemctl restart systemd-sysctl && sysctl -n net.ipv4.ip_forward | grep 1
  say: <<node>> fails again as soon as its kernel parameters are loaded from their files.
shortcuts:
- ssh <<node>> sysctl -w net.ipv4.ip_forward=1
why: forwarding
hints:
- Only the Pods on <<node>> are cut off, although its routes are right and its probes pass. Compare `sysctl -a` there with another node's.
- Remove the setting from `/etc/sysctl.d/<<file>>`, and run `sysctl --system`.
explanation: >-
  `/etc/sysctl.d/<<file>>` set `net.ipv4.ip_forward = 0` on <<node>>, so its kernel dropped the packets to and from its Pods.
  The kubelet's probes need no forwarding, so the Pods stayed ready. The CNI plugin turns forwarding on for each new Pod, which
  hides the file until it is applied again.
culprits:
- {type: machine, name: <<node>>}
- {type: object, key: nodes/<<node>>}
change: The security team turned off IP forwarding on <<node>>
prevention: >-
  Exempt `net.ipv4.ip_forward` from hardening baselines for Kubernetes nodes. Try a change on a drained node, and test
  traffic to a Pod there from another node before you uncordon it.
lesson: prepare-hosts
docs: https://kubernetes.io/docs/setup/production-environment/container-runtimes/
