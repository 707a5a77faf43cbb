title: Change an immutable setting
competencies: [D4.5, A2.2]
track: applications
minutes: 4
variables:
  timeout: [15s, 45s, 90s]
  region: [north, south, west]
manifest: "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, immutable: true, data: {TIMEOUT: 5s, REGION: <<region>>}}"
deployments: [{name: <<app>>, replicas: 2, container: {envFrom: [{configMapRef: {name: settings}}]}}]
text: The Pods of the Deployment `<<app>>` must run with `TIMEOUT` set to `<<timeout>>`. All their settings must still come from an immutable ConfigMap.
docs: [https://kubernetes.io/docs/concepts/configuration/configmap/#configmap-immutable]
let:
  container: <<workload>>.containers[0]
guard:
- expect: <<workload>>.rolledOut
  say: The rollout has not finished.
allow: [ConfigMap/settings deleted data:TIMEOUT, Deployment/<<app>> env:TIMEOUT]
checks:
- text: An immutable ConfigMap has the new value.
  expect: objects('ConfigMap', '', '<<ns>>').exists(c, c.?immutable.orValue(false) && has(c.data) && c.data.exists(key, c.data[key] == '<<timeout>>'))
- text: All Pods have the new value and the other setting.
  points: 2
  guard:
  - expect: <<workload>>.pods.map(p, env(p.name, '<<ns>>')).all(e, e.TIMEOUT == '<<timeout>>' && e.REGION == '<<region>>')
    say: A Pod does not have the new `TIMEOUT`, or has lost `REGION`.
- text: Their variables come from an immutable ConfigMap.
  points: 2
  cumulative: true
  guard:
  - expect: >-
      container.?envFrom.orValue([]).all(source, get('ConfigMap', source.configMapRef.name, '<<ns>>').immutable)
      && container.?env.orValue([]).all(e, has(e.valueFrom.fieldRef)
      || get('ConfigMap', e.valueFrom.configMapKeyRef.name, '<<ns>>').immutable)
    say: A variable does not come from an immutable ConfigMap.
hint: An immutable ConfigMap cannot be edited, but it can be replaced. When does a container read its variables?
explanation: An immutable ConfigMap can only be replaced. A container reads its variables when it starts, so the Pods must be replaced too.
solution:
- "kubectl get configmap settings -o yaml | sed 's/TIMEOUT: 5s/TIMEOUT: <<timeout>>/' | kubectl replace --force -f -"
- kubectl rollout restart deployment <<app>>
wrong:
- {why: Keeps the old Pods, edit: {kubectl rollout restart: echo}}
- {why: Overrides the variable, run: kubectl set env deployment/<<app>> TIMEOUT=<<timeout>>}
- why: Adds a literal setting
  edit:
    "<<app>>": |-
      <<app>>
      kubectl set env deployment/<<app>> TIMEOUT_SECONDS=<<timeout>>
right:
- why: Takes the value from a second ConfigMap
  run: |
    kubectl create configmap timeout --from-literal=TIMEOUT=<<timeout>> && kubectl patch configmap timeout -p 'immutable: true'
    kubectl set env deployment/<<app>> --from=configmap/timeout
- why: Adds replicas
  edit:
    "<<app>>": |-
      <<app>>
      kubectl scale deployment <<app>> --replicas=4
- why: Adds a variable with the Pod's name
  edit:
    "<<app>>": |-
      <<app>>
      kubectl patch deployment <<app>> -p 'spec: {template: {spec: {containers: [{name: main, env: [{name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]}]}}}'
