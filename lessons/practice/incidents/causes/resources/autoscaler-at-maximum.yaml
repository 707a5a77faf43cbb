title: The autoscaler has reached its maximum
level: 2
symptoms: [slow]
needs: [autoscaled]
builds:
  <<name>>: {env: {CPU_MS: "120"}}
earlier:
  message: |
    Fit <<name>> to last quarter's usage

    The budget is planned from the most that each service can use.
  patch:
    HorizontalPodAutoscaler/<<name>>: {spec: {maxReplicas: 3}}
note: "Marketing: our partner's new app is in the stores today."
rps: 22
evidence:
- {run: kubectl describe hpa -n <<namespace>>, shows: TooManyReplicas}
mitigate: |
  kubectl patch hpa <<name>> -n <<namespace>> -p 'spec: {minReplicas: 8, maxReplicas: 8}'
fix: {undo: true}
allow: [HorizontalPodAutoscaler/<<name>>]
keep:
- expect: objects('HorizontalPodAutoscaler', '', '<<namespace>>').exists(h, h.spec.maxReplicas > h.spec.minReplicas)
  say: The autoscaler has no range to scale in.
test:
# Without its delays, the autoscaler shows at once what it would scale down to.
- traffic: {name: users, rps: 1}
  run: |
    kubectl get hpa -n <<namespace>> -o name | xargs kubectl patch -n <<namespace>> -p \
      'spec: {behavior: {scaleDown: {stabilizationWindowSeconds: 0, policies: [{type: Percent, value: 100, periodSeconds: 15}]}}}'
  wait: 60s
  expect: workload('<<kind>>', '<<name>>', '<<namespace>>').replicas <= 5
  within: 90s
  say: When the rush is over, the autoscaler must scale down again, to 5 replicas at most.
- let: {quiet: "workload('<<kind>>', '<<name>>', '<<namespace>>').replicas"}
  traffic: {name: users, rps: 22}
  wait: 30s
  expect: workload('<<kind>>', '<<name>>', '<<namespace>>').replicas > quiet && traffic('users', duration('5s')).p50 < duration('500ms')
  within: 2m
  say: The autoscaler itself must add the replicas when the load needs them. The next rush would be as slow.
why: maxReplicas|maximum
hints:
- Traffic has grown, and the Pods of <<name>> are busy. Read `kubectl describe hpa -n <<namespace>>`.
- Raise the autoscaler's `maxReplicas`.
explanation: >-
  Traffic grew eightfold, but an old commit had lowered the autoscaler's `maxReplicas` to 3. Its condition `ScalingLimited`
  said that more were needed. At the usual load the limit had never mattered.
culprits:
- {type: commit, subject: Fit <<name>> to last quarter's usage}
- {type: object, key: horizontalpodautoscalers/<<namespace>>/<<name>>}
change: Traffic grew beyond what the autoscaler's maximum allows
prevention: >-
  Set `maxReplicas` from the expected peak with a margin, because replicas that are not running cost nothing. Alert when
  an autoscaler stays at its maximum.
lesson: autoscaling
docs: https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale-walkthrough/#appendix-horizontal-pod-autoscaler-status-conditions
