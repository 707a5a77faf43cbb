title: A change does not reach the Pods
competencies: [D2.2, A2.1]
track: applications
minutes: 5
variables:
  fault:
  - {quotas: 0, inject: kubectl rollout pause deployment/<<app>>, repair: kubectl rollout resume deployment/<<app>>, cause: "The Deployment was paused, so it created no ReplicaSet for the new template."}
  - inject: kubectl create quota pods --hard=pods=3
    repair: "kubectl patch deployment <<app>> -p 'spec: {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}}'"
    quotas: 1
    cause: A quota leaves no room for an extra Pod, so the rollout must remove an old one first.
deployments: [{name: <<app>>, replicas: 3, env: {TEXT: Version 1}}]
setup: |
  <<fault.inject>>
  sleep 1
  kubectl set env deployment/<<app>> TEXT='Version 2'
text: The Deployment `<<app>>` was changed to version 2, but its Pods still run version 1. Make this rollout and future ones finish with 3 replicas, without ever stopping them all. Change no other object.
docs: [https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#deployment-status]
guard:
- expect: >-
    <<workload>>.replicas == 3
  say: The Deployment no longer has 3 replicas.
- expect: >-
    objects('ResourceQuota', '', '<<ns>>').filter(q, q.spec.hard.pods == '3').size() == <<fault.quotas>>
  say: A quota was changed or deleted.
checks:
- text: All replicas run version 2, and the next rollout finishes too.
  expect: <<workload>>.rolledOut && <<workload>>.pods.all(p, env(p.name, '<<ns>>').TEXT == 'Version 2')
  test:
  # With a larger surge, a rollout may itself scale the old ReplicaSet from 3 to 0.
  - expect: >-
      [<<workload>>.object].all(d, d.metadata.annotations['deployment.kubernetes.io/revision'] != '1'
      && (!(string(d.spec.strategy.rollingUpdate.maxSurge) in ['0', '1', '25%'])
      || !events('ScalingReplicaSet').exists(e, e.object.metadata.namespace == '<<ns>>' && e.message.endsWith('from 3 to 0'))))
    within: 0s
    say: All Pods were stopped at once, when the Deployment was deleted or scaled to zero.
  - run: kubectl -n <<ns>> set env deployment/<<app>> TEXT=next
    wait: 1s
    expect: <<workload>>.rolledOut
    within: 3m
    say: The next rollout does not finish.
explanation: >-
  <<fault.cause>> `kubectl describe deployment` shows the reason in the conditions.
solution:
- |
  <<fault.repair>>
- kubectl rollout status deployment/<<app>>
wrong:
- {why: Deletes the Pods, run: kubectl delete pods --all}
- {why: Deletes any quota, run: kubectl delete quota --all}
- why: Deletes the Deployment, and creates it again
  edit:
    "deployment/<<app>>": |-
      deployment/<<app>>
      kubectl get deployment <<app>> -o yaml | kubectl replace --force -f -
right:
- why: Deletes the Pods one by one afterwards
  edit:
    "deployment/<<app>>": |-
      deployment/<<app>>
      sleep 10; for pod in $(kubectl get pods -o name); do kubectl delete $pod; sleep 2; done
