title: One kubelet gives its Pods the wrong DNS address
level: 3
symptoms: [some-errors]
needs: [client, standard]
podNetwork: any
note: "Platform team: we are trying the next machine configuration on one worker."
inject: |
  ssh <<node>> 'tee -a ~/.bash_history | bash' <<'END'
  sed -i s/10.96.0.10/169.254.20.10/ /var/lib/kubelet/config.yaml # for the node-local DNS cache
  systemctl restart kubelet
  exit
  ip addr
  du -sh /var/log
  ss -tln
  exit
  apt-mark showhold
  uptime
  ls /var/log
  cat /etc/os-release
  exit
  END
  sleep 5
  kubectl rollout restart <<resource>> -n <<namespace>>
evidence:
- {run: kubectl get pods -n <<namespace>> -o wide, shows: <<node>>}
- {run: "kubectl exec -n <<namespace>> $(kubectl get pods -n <<namespace>> -l app=<<name>> --field-selector spec.nodeName=<<node>> -o name | head -1) -- cat /etc/resolv.conf", shows: 169.254.20.10}
- {run: ssh <<node>> cat .bash_history, shows: node-local DNS cache}
- {run: ssh <<node>> grep -A1 clusterDNS /var/lib/kubelet/config.yaml, shows: 169.254.20.10}
mitigate: kubectl drain <<node>> --ignore-daemonsets --delete-emptydir-data
repair: |
  ssh <<node>> 'sed -i s/169.254.20.10/10.96.0.10/ /var/lib/kubelet/config.yaml && systemctl restart kubelet'
  kubectl uncordon <<node>>
  kubectl rollout restart <<resource>> -n <<namespace>>
test:
- {node: <<node>>, run: systemctl restart kubelet, wait: 5s}
- pod: {namespace: default, node: <<node>>}
  expect: "file('new', '/etc/resolv.conf').text.split('\\n').filter(line, line.startsWith('nameserver')) == ['nameserver 10.96.0.10']"
  say: After a restart of its kubelet, new Pods on <<node>> get another DNS address than that of the Service `kube-dns`.
why: 169\.254\.20\.10
hints:
- Only the Pod of <<name>> on <<node>> fails. Compare its `/etc/resolv.conf` with that of another.
- Correct `clusterDNS` in `/var/lib/kubelet/config.yaml` on <<node>>, restart the kubelet, and replace the Pod.
explanation: >-
  The kubelet on <<node>> got `clusterDNS: 169.254.20.10`, the address of a node-local DNS cache that this cluster does not
  run. A kubelet writes that address into `/etc/resolv.conf` when it creates a Pod, so it showed only after a routine restart of `<<name>>`.
culprits:
- {type: machine, name: <<node>>}
- {type: object, key: nodes/<<node>>}
change: The platform team gave the kubelet on <<node>> a wrong DNS address
prevention: >-
  Install a node-local DNS cache before you point `clusterDNS` at it. After a change of a kubelet, resolve a name from a
  new Pod on that node, because existing Pods keep their old settings.
lesson: pod-network
docs: https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/#check-the-local-dns-configuration-first
