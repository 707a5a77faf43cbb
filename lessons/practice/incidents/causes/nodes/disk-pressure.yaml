title: A Pod fills its node's disk
level: 1
symptoms: [node-unhealthy]
needs: [entrance, standard]
variables:
  hog: [trace-recorder, heap-dumper]
note: "Backend team: we are collecting data on last week's slow requests."
inject: |
  kubectl get namespace tools || kubectl create namespace tools
  kubectl create -n tools -f - <<'END'
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: <<hog>>, annotations: {kubernetes.io/change-cause: temporary debugging aid}}
  spec:
    selector: {matchLabels: {app: <<hog>>}}
    template:
      metadata: {labels: {app: <<hog>>}}
      spec:
        nodeSelector: {kubernetes.io/hostname: <<node>>}
        terminationGracePeriodSeconds: 1
        containers: [{name: <<hog>>, image: "busybox:1.37", command: [sh, -c, "fallocate -l 34G /tmp/dump; sleep infinity"]}]
  END
evidence:
- {run: kubectl describe node <<node>>, shows: KubeletHasDiskPressure}
- {run: kubectl get events -A --field-selector reason=Evicted, shows: Container <<hog>> was using}
mitigate: kubectl drain <<node>> --ignore-daemonsets --delete-emptydir-data
stable: 30s
repair: |
  kubectl delete deployment <<hog>> -n tools
  kubectl uncordon <<node>>
allow: [Deployment/<<hog>>, Namespace/tools deleted, ResourceQuota|LimitRange/tools/* created]
test:
- expect: objects('Node').all(n, n.status.conditions.all(c, c.type != 'DiskPressure' || c.status == 'False'))
  stable: 45s
  say: The disk of a node fills up again.
- fault: {kind: DiskFill, target: {names: [<<node>>]}, with: {percent: 92}}
  expect: node('<<node>>').taints.size() > 0
  within: 30s
  say: The kubelet on <<node>> no longer reacts when the disk is nearly full.
why: disk
hints:
- The node reports a pressure condition. Find out from the events of all namespaces which Pod was evicted, and why.
- Delete the Deployment `<<hog>>` in `tools`, or scale it to zero. The condition ends five minutes later.
explanation: >-
  `<<hog>>` wrote 34 GiB into its container, without a limit on `ephemeral-storage`. With less than 15% of the disk free,
  the kubelet evicted it and reported `DiskPressure`, which taints the node. Its replacement would have done the same.
culprits:
- {type: object, key: deployments/tools/<<hog>>}
change: A developer started a debugging tool that filled the disk of <<node>>
prevention: >-
  Give every container a limit on `ephemeral-storage`, with a LimitRange as the default. The kubelet then evicts a Pod
  that exceeds its own limit, usually before the node's disk is full.
lesson: limits
docs: https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/
