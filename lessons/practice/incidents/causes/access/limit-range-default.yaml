title: A LimitRange gives the Pods a tiny default CPU limit
level: 2
symptoms: [slow]
# The only workload of its namespace, so that the default throttles no other.
needs: [tenant-client]
earlier:
  message: |
    Set resources for everything in <<namespace>>

    A forgotten debugging Pod once used a whole node.
  container: {resources: {limits: {cpu: 500m}}}
  add: |
    apiVersion: v1
    kind: LimitRange
    metadata: {name: defaults, namespace: <<namespace>>}
    spec: {limits: [{type: Container, default: {cpu: 35m}, defaultRequest: {cpu: 10m}}]}
commit: {message: use the nodes' idle capacity during bursts}
release:
  container: {resources: {limits: {cpu: null}}}
evidence:
- {run: kubectl describe pods -n <<namespace>> -l app=<<name>> --show-events, shows: 35m}
- {run: kubectl describe limitranges -n <<namespace>>, shows: 35m}
fix:
  container: {resources: {limits: {cpu: "2"}}}
allow: [LimitRange/defaults spec deleted]
let:
  committed: gitManifests('<<product>>', '<<namespace>>')
keep:
# A limit that `kubectl rollout undo` has brought back survives a sync, and Argo CD reports no difference.
- expect: >-
    !workload('<<kind>>', '<<name>>', '<<namespace>>').containers[0].resources.?limits.?cpu.hasValue()
    || committed.exists(m, m.kind == 'Deployment' && m.spec.template.spec.containers[0].resources.?limits.?cpu.hasValue())
  say: The CPU limit of <<name>> is only in the cluster, and Argo CD ignores fields that Git does not set. Commit it.
test:
- run: kubectl run check -n <<namespace>> --image=nginx:1.27 --dry-run=server -o yaml
  expect: >-
    amount(yaml(output)[0].spec.containers[0].resources.?requests.?cpu.orValue('0')) > 0.0
    && amount(yaml(output)[0].spec.containers[0].resources.?requests.?cpu.orValue('0')) <= 0.5
  within: 0s
  say: A container without resources must still be accepted in <<namespace>>, and get a default CPU request of at most 500m.
why: not in its template
hints:
- <<name>> spends the time, although the nodes are idle. Compare the resources of its Pods with those in its template.
- Give the container a CPU limit of its own, or raise the LimitRange's default and replace the Pods.
explanation: >-
  The release removed the CPU limit of `<<name>>`, so the namespace's LimitRange gave it the default of 35m. That is added to
  each Pod at admission, so the Deployment did not show it. The kernel then throttled every request.
culprits:
- {type: commit, subject: Release <<name>> <<nextVersion>>}
- {type: commit, subject: Set resources for everything in <<namespace>>}
- {type: object, key: limitranges/<<namespace>>/defaults}
change: A release removed the CPU limit of <<name>>, so the LimitRange's default applied
prevention: >-
  Before you remove a limit, run `kubectl describe limitrange` to see which default takes its place. Alert on CPU
  throttling, which `container_cpu_cfs_throttled_periods_total` counts.
lesson: quotas
docs: https://kubernetes.io/docs/tasks/administer-cluster/manage-resources/cpu-default-namespace/
