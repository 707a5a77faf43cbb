title: The autoscaler cannot work, because a sidecar requests no CPU
level: 3
symptoms: [slow]
needs: [autoscaled]
builds:
  <<name>>: {env: {CPU_MS: "120"}}
note: "Marketing: the spring campaign starts today."
commit:
  message: Send the traces of <<name>> to the collector
  # Without this, Prometheus would also scrape the sidecar, on port 80.
  spec: {template: {metadata: {annotations: {prometheus.io/port: "<<port>>"}}}}
  pod:
    containers: [{name: trace-agent, image: "orrery.dev/server:1", env: [{name: PORT, value: "4318"}]}]
steps:
- {name: rush, when: since('cause') > duration('40s'), reveal: OnGoal, do: {traffic: {name: users, rps: 22}}}
evidence:
- {run: kubectl get hpa -n <<namespace>>, shows: <unknown>}
- {run: kubectl describe hpa -n <<namespace>>, shows: missing request for cpu}
mitigate: kubectl scale <<resource>> -n <<namespace>> --replicas=8
fix:
  pod:
    containers: [{name: trace-agent, resources: {requests: {cpu: 10m}}}]
allow: [HorizontalPodAutoscaler/<<name>>]
let:
  committedPod: gitManifests('<<product>>', '<<namespace>>').filter(m, m.kind == '<<kind>>' && m.metadata.name == '<<name>>')[0].spec.template.spec
keep:
- expect: objects('HorizontalPodAutoscaler', '', '<<namespace>>').exists(h, h.status.conditions.exists(c, c.type == 'ScalingActive' && c.status == 'True'))
  say: The autoscaler still cannot compute a number of replicas.
- expect: workload('<<kind>>', '<<name>>', '<<namespace>>').pods.all(p, (p.object.spec.containers + p.object.spec.?initContainers.orValue([])).exists(c, c.name == 'trace-agent'))
  say: The autoscaler works again, but the team still needs the traces. Make it work with the container `trace-agent`.
- expect: >-
    workload('<<kind>>', '<<name>>', '<<namespace>>').containers.exists(c, c.resources.size() == 0)
    || committedPod.containers.all(c, has(c.resources))
  say: The resources of `trace-agent` are only in the cluster, and Argo CD ignores fields that Git does not set. Commit them.
test:
# Without its delays, the autoscaler shows at once what it would scale down to.
- traffic: {name: users, rps: 1}
  run: |
    kubectl get hpa -n <<namespace>> -o name | xargs kubectl patch -n <<namespace>> -p \
      'spec: {behavior: {scaleDown: {stabilizationWindowSeconds: 0, policies: [{type: Percent, value: 100, periodSeconds: 15}]}}}'
  wait: 60s
  expect: workload('<<kind>>', '<<name>>', '<<namespace>>').replicas <= 5
  within: 90s
  say: When the rush is over, the autoscaler must scale down to 5 replicas at most. Check `minReplicas`, the CPU requests and the target.
- let: {quiet: "workload('<<kind>>', '<<name>>', '<<namespace>>').replicas"}
  traffic: {name: users, rps: 22}
  wait: 30s
  expect: workload('<<kind>>', '<<name>>', '<<namespace>>').replicas > quiet && traffic('users', duration('5s')).p50 < duration('500ms')
  within: 2m
  say: The autoscaler itself must add the replicas when the load needs them. The next rush would be as slow.
shortcuts:
- kubectl scale deployment/<<name>> -n <<namespace>> --replicas=8
why: request
hints:
- Traffic has grown, and the Pods of <<name>> are busy. Read `kubectl describe hpa -n <<namespace>>`.
- Utilization is a share of the CPU requests of all containers in a Pod. Give `trace-agent` one, such as 10m.
explanation: >-
  The autoscaler aims at 60% utilization, which is a Pod's usage divided by its requests. The new sidecar had no CPU request,
  so the autoscaler could compute nothing. That did no harm until traffic grew.
culprits:
- {type: commit, subject: Send the traces of}
change: A commit added a sidecar without a CPU request to <<name>>
prevention: >-
  Require a CPU request on every container, or scale on the main container with a `ContainerResource` metric. Alert when
  an autoscaler's condition `ScalingActive` is false.
lesson: autoscaling
docs: https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/#how-does-a-horizontalpodautoscaler-work
