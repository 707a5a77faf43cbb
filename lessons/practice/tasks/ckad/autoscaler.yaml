title: Scale a Deployment with its load
competencies: [A2.3]
track: applications
minutes: 6
variables:
  range: [{min: 2, max: 4}, {min: 2, max: 6}, {min: 3, max: 5}]
  percent: [50, 60, 75]
  window: [30, 60, 120]
deployments: [{name: <<app>>, service: 8080, env: {CPU_MS: "20"}}]
text: |
  Scale the Deployment `<<app>>` automatically between <<range.min>> and <<range.max>> replicas, aiming for <<percent>>% of a CPU request of 100m.
  Scaling down must have a stabilization window of <<window>> seconds.
docs: [https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale-walkthrough/]
allow: [HorizontalPodAutoscaler/* created]
let:
  autoscaler: objects('hpa', '', '<<ns>>')[0].spec
  metrics: "autoscaler.metrics.map(m, has(m.resource) ? m.resource : m.containerResource)"
  request: >-
    <<workload>>.pods[0].object.spec.?resources.?requests.?cpu.orValue(<<workload>>.pods[0].object.spec.containers[0].resources.?requests.?cpu.orValue('0'))
checks:
- text: The Pods request 100m of CPU.
  expect: <<workload>>.rolledOut && amount(request) == amount('100m')
- text: The autoscaler has only that target and scales up under load.
  points: 2
  guard: &scaled
  - expect: >-
      objects('hpa', '', '<<ns>>').map(h, [h.spec.scaleTargetRef.kind, h.spec.scaleTargetRef.name]) == [['Deployment', '<<app>>']]
    say: The namespace must have one autoscaler, for the Deployment `<<app>>`.
  - expect: autoscaler.minReplicas == <<range.min>> && autoscaler.maxReplicas == <<range.max>>
    say: The autoscaler has another minimum or maximum.
  expect: >-
    <<workload>>.rolledOut && amount(request) == amount('100m') && metrics.all(m, m.name == 'cpu'
    && (m.target.averageUtilization == <<percent>> || amount(m.target.averageValue) == amount('<<percent>>m')))
  test:
  - survives: NewPods
  - traffic: {name: test, to: <<app>>.<<ns>>, rps: 25}
    run: kubectl -n <<ns>> scale deployment <<app>> --replicas=<<range.min>>
    expect: <<workload>>.replicas > <<range.min>>
    within: 6m
    say: The Deployment does not grow under load.
  unless:
  - when: "!has(<<workload>>.containers[0].resources.requests) && !has(<<workload>>.podSpec.resources)"
    say: The container has no CPU request, of which the target is a percentage.
- text: It has the stabilization window, and scales down without load.
  guard: *scaled
  expect: autoscaler.behavior.scaleDown.stabilizationWindowSeconds == <<window>>
  test:
  - run: kubectl -n <<ns>> delete deployments,jobs,pods -l 'app!=<<app>>' --now && kubectl -n <<ns>> scale deployment <<app>> --replicas=<<range.max>>
    expect: <<workload>>.replicas < <<range.max>>
    within: 6m
    say: The Deployment does not shrink without load.
hint: Utilization is a share of the Pods' CPU request. Start with `kubectl autoscale`, and see `kubectl explain hpa.spec.behavior`.
explanation: Utilization is a share of the request, so the autoscaler cannot work without one. `behavior` has no flag in `kubectl autoscale`.
solution:
- kubectl set resources deployment <<app>> --requests=cpu=100m
- kubectl autoscale deployment <<app>> --min=<<range.min>> --max=<<range.max>> --cpu=<<percent>>%
- "kubectl patch hpa <<app>> -p 'spec: {behavior: {scaleDown: {stabilizationWindowSeconds: <<window>>}}}'"
wrong:
- {why: Sets no request, edit: {kubectl set resources: echo}}
- why: Names another Deployment, and scales by hand
  edit: {"spec: {behavior": "spec: {scaleTargetRef: {name: other}, behavior", "kubectl autoscale": "kubectl scale deployment <<app>> --replicas=<<range.max>> && kubectl autoscale"}
right:
- {why: "Sets only a limit, from which the request follows", edit: {--requests=cpu=100m: --limits=cpu=0.1}}
- why: States the target as an amount of CPU
  edit: {"--cpu=<<percent>>%": "--cpu=<<percent>>m"}
- why: Removes one Pod in ten minutes
  edit: {"<<window>>}": "<<window>>, policies: [{type: Pods, value: 1, periodSeconds: 600}]}"}
- why: Limits the memory of the whole Pod
  edit:
    "<<window>>}}}'": |-
      <<window>>}}}'
      kubectl patch deployment <<app>> -p 'spec: {template: {spec: {resources: {limits: {memory: 256Mi}}}}}'
- why: Leaves a load generator running
  edit:
    "<<window>>}}}'": |-
      <<window>>}}}'
      kubectl run load --image=busybox:1.37 -- sh -c 'while sleep 0.05; do wget -qO- http://<<app>>; done'
