title: A CPU limit in the Pod template throttles the application
level: 1
symptoms: [slow]
needs: [server, standard, entrance]
variables:
  limit: [30m, 35m]
commit:
  message: |
    fit its resources to what it uses

    It has averaged 20m of CPU over the last month.
release:
  container: {resources: {limits: {cpu: <<limit>>}}}
evidence:
- {run: kubectl top pods -n <<namespace>>, shows: <<name>>}
- {run: kubectl describe deployment/<<name>> -n <<namespace>>, shows: <<limit>>}
fix:
  container: {resources: {limits: {cpu: 500m}}}
allow: [<<kind>>/<<name>> limits:cpu]
why: throttl
hints:
- <<name>> spends the time, although the nodes are idle. Look at its resources.
- Raise or remove the CPU limit of <<name>>.
explanation: >-
  The release limited `<<name>>` to <<limit>> of CPU, which is a few milliseconds in each 100 ms. A request needs 20 ms,
  so it was spread over several periods, however idle the node was. An average hides such bursts.
culprits:
- {type: commit, subject: Release <<name>> <<nextVersion>>}
change: A release gave <<name>> a low CPU limit
prevention: >-
  Set the CPU request from average use, and the limit, if any, well above the bursts. Alert on throttling, which
  `container_cpu_cfs_throttled_periods_total` counts.
lesson: limits
docs: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#how-pods-with-resource-limits-are-run
