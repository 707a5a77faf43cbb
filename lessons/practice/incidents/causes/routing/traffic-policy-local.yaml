title: A Service sends traffic only to Pods on the client's own node
level: 2
symptoms: [some-errors]
needs: [backend]
podNetwork: any
commit:
  message: |
    Prefer nearby replicas of <<name>>

    Traffic between machines is a fifth of the cloud bill.
  patch:
    Service/<<name>>: {spec: {internalTrafficPolicy: Local}}
evidence:
- {run: kubectl get pods -A -o wide, shows: <<name>>}
- {run: git -C ~/<<product>> log -p -- <<namespace>>/<<name>>-service.yaml, shows: "internalTrafficPolicy: Local"}
fix:
  undo: true
  patch:
    Service/<<name>>: {spec: {trafficDistribution: PreferSameNode}}
allow: [Service/<<name>> settings:trafficDistribution]
keep:
- expect: get('Service', '<<name>>', '<<namespace>>').spec.internalTrafficPolicy != 'Local'
  say: Requests succeed only while every client has a Pod of <<name>> on its node. That will not last.
why: internalTrafficPolicy
hints:
- Only the Pods of <<client.name>> on one node fail. What does that node lack? Then read the history of the Service <<name>>.
- "Remove `internalTrafficPolicy: Local`. `trafficDistribution: PreferSameNode` saves the same traffic, but falls back to other nodes."
explanation: >-
  With `internalTrafficPolicy: Local`, kube-proxy uses only the endpoints on the client's node. `<<name>>` has two Pods on
  three nodes, so on the third the traffic was dropped. `trafficDistribution` states a preference instead.
culprits:
- {type: commit, subject: Prefer nearby replicas of}
change: "A commit set internalTrafficPolicy: Local on the Service <<name>>"
prevention: >-
  Use `internalTrafficPolicy: Local` only for a workload that runs on every node, such as a DaemonSet. For others use
  `trafficDistribution`, which falls back to endpoints elsewhere.
lesson: services
docs: https://kubernetes.io/docs/concepts/services-networking/service-traffic-policy/
