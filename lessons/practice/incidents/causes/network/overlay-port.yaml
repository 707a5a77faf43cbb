title: A firewall rule on one node blocks the overlay network's port
level: 3
alone: true
symptoms: [some-errors]
needs: [client, standard, open]
variables:
  rule:
  - -p udp -m udp --dport 8472 -j DROP
  - -p udp -m conntrack --ctstate NEW -j DROP
podNetwork: flannel
# So that the load balancer stops using a drained node.
earlier:
  message: Save a hop between the load balancer and <<name>>
  patch:
    Service/<<name>>: {spec: {externalTrafficPolicy: Local}}
# With DNS on every node, some requests succeed whichever node is cut off.
prepare: kubectl -n kube-system scale deployment coredns --replicas=5
note: "Security team: we are following up on last week's scan of the machines."
inject: |
  ssh <<node>> 'tee -a ~/.bash_history | bash' <<'END'
  iptables -A INPUT <<rule>> # found open by the port scan
  exit
  date
  ls -la
  whoami
  exit
  free -m
  ip addr
  du -sh /var/log
  ss -tln
  exit
  END
evidence:
- {run: kubectl get pods -A -o wide, shows: <<node>>}
- {run: ssh <<node>> ip -d link show flannel.1, shows: dstport 8472}
- {run: ssh <<node>> cat .bash_history, shows: port scan}
- {run: ssh <<node>> iptables -S INPUT, shows: -A INPUT -p udp}
mitigate: kubectl drain <<node>> --ignore-daemonsets --delete-emptydir-data
repair: |
  ssh <<node>> iptables -I INPUT -p udp --dport 8472 -j ACCEPT
  kubectl uncordon <<node>>
test:
- {pod: {namespace: default, node: <<node>>}, expect: "pods('k8s-app=kube-dns', 'kube-system').all(p, reaches('new', p.ip + ':8080'))", say: Pods on <<node>> still cannot reach those on other nodes.}
shortcuts:
- ssh <<node>> iptables -I INPUT -p tcp --dport 8472 -j ACCEPT
why: VXLAN
hints:
- Only traffic between <<node>> and other nodes fails. Find out how this cluster's network plugin carries it.
- Flannel sends it to UDP port 8472. Let that port through the INPUT chain of <<node>>.
explanation: >-
  After a port scan, the security team added an iptables rule on <<node>>. It dropped the UDP packets in which Flannel carries
  Pod traffic between nodes. The Node stayed Ready, because the kubelet uses the machines' own network.
culprits:
- {type: machine, name: <<node>>}
- {type: object, key: nodes/<<node>>}
change: The security team added a firewall rule on <<node>> that drops the overlay's packets
prevention: >-
  Keep the network plugin's ports in the firewall's managed rules: for Flannel's VXLAN, UDP 8472 between all nodes.
  Monitor Pod-to-Pod traffic between nodes, which a Node's Ready condition does not cover.
lesson: overlay
docs: https://kubernetes.io/docs/concepts/cluster-administration/networking/
