title: A LimitRange gives the Pods a tiny default CPU limit
level: 2
symptoms: [slow]
needs: [server, standard]
inject: |
  kubectl create -n <<namespace>> -f - <<'END'
  apiVersion: v1
  kind: LimitRange
  metadata: {name: defaults}
  spec: {limits: [{type: Container, default: {cpu: 35m}, defaultRequest: {cpu: 10m}}]}
  END
release: {}
evidence:
- {run: kubectl describe pods -n <<namespace>> -l app=<<name>> --show-events, shows: 35m}
- {run: kubectl describe limitranges -n <<namespace>>, shows: 35m}
repair: kubectl set resources deployment/<<name>> -n <<namespace>> -c <<name>> --limits=cpu=1
allow: [LimitRange/defaults spec deleted]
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
  A LimitRange gives containers without a CPU limit one of 35m. It is added to each Pod at admission, so the Deployment
  did not show it. The kernel then throttled every request.
lesson: quotas
docs: https://kubernetes.io/docs/tasks/administer-cluster/manage-resources/cpu-default-namespace/
