title: Move settings into a ConfigMap
competencies: [D4.5, A2.2]
track: basics
minutes: 4
variables:
  level: [debug, info, warn]
  workers: [2, 8, 16]
deployments: [{name: <<app>>, env: {LOG_LEVEL: <<level>>, WORKERS: "<<workers>>"}}]
text: The Deployment `<<app>>` has two variables in its Pod template. Move their values into a new ConfigMap `settings`, under the variables' names, and make the container take them from there.
docs: [https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-configmap/]
let:
  data: get('ConfigMap', 'settings', '<<ns>>').data
  variables: env('app=<<app>>', '<<ns>>')
guard:
- expect: data.LOG_LEVEL == '<<level>>' && data.WORKERS == '<<workers>>'
  say: The ConfigMap `settings` does not hold both values under the names of the variables.
checks:
- text: The ConfigMap holds both values.
- text: A new Pod takes both from the ConfigMap.
  points: 3
  test:
  - run: |
      kubectl -n <<ns>> patch configmap settings -p 'data: {LOG_LEVEL: a, WORKERS: b}' --dry-run=client -o yaml | kubectl replace --force -f -
      kubectl -n <<ns>> delete pods --all --now
    expect: variables.LOG_LEVEL == 'a' && variables.WORKERS == 'b'
    within: 20s
    say: A change of the ConfigMap does not reach a new Pod.
hint: "`kubectl set env deployment/<<app>> --list` shows the variables. See `kubectl explain pod.spec.containers.envFrom`."
explanation: A variable under `env` wins over one from `envFrom`, so the old entries must go.
solution:
- kubectl create configmap settings --from-literal=LOG_LEVEL=<<level>> --from-literal=WORKERS=<<workers>>
- "kubectl patch deployment <<app>> -p 'spec: {template: {spec: {containers: [{name: main, env: null, envFrom: [{configMapRef: {name: settings}}]}]}}}'"
wrong:
- {why: Keeps the old entries, edit: {"env: null, ": ""}}
right:
- why: Refers to each key
  run: kubectl create configmap settings --from-literal=LOG_LEVEL=<<level>> --from-literal=WORKERS=<<workers>> && kubectl set env deployment/<<app>> --from=configmap/settings
- why: Makes the ConfigMap immutable
  edit: {"kubectl patch deployment": "kubectl patch configmap settings -p 'immutable: true' && kubectl patch deployment"}
- why: Documents the ConfigMap in a further key
  run: |
    kubectl create configmap settings --from-literal=LOG_LEVEL=<<level>> --from-literal=WORKERS=<<workers>> --from-literal=README=settings
    kubectl set env deployment/<<app>> --from=configmap/settings --keys=LOG_LEVEL,WORKERS
- why: Refers to prefixed variables
  edit: {"env: null, envFrom: [{": "env: [{name: LOG_LEVEL, value: $(C_LOG_LEVEL)}, {name: WORKERS, value: $(C_WORKERS)}], envFrom: [{prefix: C_,"}
