title: Enforce a Pod Security level
competencies: [D4.2, D4.8, S4.1, C3.1, C3.2]
track: policy
minutes: 7
variables:
  user: [1000, 2500, 10001]
deployments: [{name: <<app>>, replicas: 2}]
text: Make the namespace refuse Pods that do not meet the `restricted` Pod Security Standard. Change the Deployment `<<app>>` so that its Pods meet it and run as the user ID <<user>>.
docs: [https://kubernetes.io/docs/concepts/security/pod-security-standards/, https://kubernetes.io/docs/tasks/configure-pod-container/enforce-standards-namespace-labels/]
let:
  podUser: <<workload>>.podSpec.?securityContext.?runAsUser.orValue(0)
  users: <<workload>>.containers.map(c, c.?securityContext.?runAsUser.orValue(podUser))
  labels: get('Namespace', '<<ns>>').metadata.labels
checks:
- text: The namespace refuses a Pod that does not meet the level.
  expect: >-
    labels['pod-security.kubernetes.io/enforce'] == 'restricted'
    && labels[?'pod-security.kubernetes.io/enforce-version'].orValue('latest').matches('^(latest|v1[.](2[5-9]|3[0-9]))$')
  test:
  - {run: "kubectl -n <<ns>> run trial --image=nginx:1.27 --dry-run=server", fails: true, expect: output.contains('restricted'), within: 1s, say: An ordinary Pod is still admitted.}
- text: All Pods meet the level, and all their containers run as that user.
  points: 2
  expect: >-
    <<workload>>.rolledOut && <<workload>>.pods.all(p, violations(p.object, 'restricted').size() == 0)
    && users.all(id, id == <<user>>)
hint: A label on the namespace sets the level. After that, `kubectl rollout restart` warns of every setting that the Pods lack.
explanation: The label affects only new Pods, and its warning lists what the running ones lack. `warn` and `audit` refuse nothing.
solution:
- kubectl label namespace <<ns>> pod-security.kubernetes.io/enforce=restricted
- |
  kubectl patch deployment <<app>> -p '
  spec:
    template:
      spec:
        securityContext: {runAsNonRoot: true, runAsUser: <<user>>, seccompProfile: {type: RuntimeDefault}}
        containers: [{name: main, securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]'
wrong:
- {why: Only warns, edit: {enforce=: warn=}}
- {why: Keeps the capabilities, edit: {", capabilities: {drop: [ALL]}": ""}}
right:
- why: Adds replicas
  edit:
    "[ALL]}}}]'": |-
      [ALL]}}}]'
      kubectl scale deployment <<app>> --replicas=4
