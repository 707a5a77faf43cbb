title: The network between one zone and the others is slow
level: 3
symptoms: [slow]
needs: [tenant-client]
variables:
  # The control plane is in the zone of node-1.
  node: [node-2, node-3]
note: "Cloud provider: we are looking into reports of degraded performance in this region. A repair may take hours."
earlier:
  message: |
    Keep the addresses of clients

    The access log showed only the addresses of nodes.
  patch:
    Service/<<name>>: {spec: {externalTrafficPolicy: Local}}
fault: {kind: Latency, target: {names: [<<node>>]}, with: {to: [control-plane, node-1, node-2, node-3], delay: 140ms, jitter: 20ms}}
evidence:
- {run: kubectl logs -n <<namespace>> -l app=<<name>> --prefix --tail=8, shows: upstream}
- {run: kubectl get pods -A -o wide, shows: <<node>>}
- {run: "ssh <<node>> 'for n in 1 2 3; do ping -c1 node-$n; done'", shows: min/avg/max}
repair: kubectl drain <<node>> --ignore-daemonsets --delete-emptydir-data --force
allow: [Node/<<node>>]
why: delay|latency
hints:
- The slow requests are those between a Pod on <<node>> and a Pod elsewhere. Measure that with `ssh` and `ping`.
- You cannot repair the provider's network. Drain <<node>>, and leave it cordoned.
explanation: >-
  Packets between the zone of <<node>> and the other zones were delayed. The kubelet's probes do not leave the node, so
  every Pod stayed ready and Kubernetes moved nothing. This is called a grey failure, and the remedy is to drain the zone.
culprits:
- {type: machine, name: <<node>>}
- {type: object, key: nodes/<<node>>}
change: The network between the zone of <<node>> and the other zones became slow
prevention: >-
  You cannot prevent a provider's fault, so graph latency by zone and keep enough capacity to drain one.
  `trafficDistribution: PreferSameZone` keeps calls inside a zone that has endpoints.
lesson: zones
docs: https://kubernetes.io/docs/setup/best-practices/multiple-zones/
postMortem: {title: Slack's migration to a cellular architecture, url: "https://slack.engineering/slacks-migration-to-a-cellular-architecture/"}
