title: The Pod's host port is taken on every node
level: 2
stage: schedule
symptoms: [release-stuck, site-down]
needs: [server]
variables:
  hostPort: [9100, 8125, 9411]
prepare: |
  kubectl create -f - <<'END'
  apiVersion: apps/v1
  kind: DaemonSet
  metadata: {name: node-agent, namespace: kube-system}
  spec:
    selector: {matchLabels: {app: node-agent}}
    template:
      metadata: {labels: {app: node-agent}}
      spec: {containers: [{name: agent, image: "orrery.dev/server:1", ports: [{containerPort: 8080, hostPort: <<hostPort>>}]}]}
  END
release:
  container: {ports: [{containerPort: <<port>>, hostPort: <<hostPort>>}]}
evidence:
- {run: kubectl describe pods -n <<namespace>> -l app=<<name>> --show-events, shows: didn't have free ports}
repair: |
  kubectl patch deployment/<<name>> -n <<namespace>> -p 'spec: {template: {spec: {containers: [{name: <<name>>, ports: [{containerPort: <<port>>, hostPort: null}]}]}}}'
allow: [<<kind>>/<<name>> exposure]
let:
  agent: daemonSet('node-agent', 'kube-system')
keep:
- expect: >-
    exists('DaemonSet', 'node-agent', 'kube-system') && agent.ready >= 3
    && agent.containers.exists(c, c.?ports.orValue([]).exists(p, p.?hostPort.orValue(0) == <<hostPort>>))
  say: The monitoring agent must keep running on every worker, on its port.
why: port
hints:
- The new Pods of <<name>> have no node. Read the scheduler's event in `kubectl describe pod`.
- <<name>> is reached through its Service and needs no `hostPort`. Remove it.
explanation: >-
  The release asks for host port <<hostPort>>, which the DaemonSet `node-agent` holds on every worker. Only one Pod on a
  node can have a given host port.
lesson: who-lands-where
docs: https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/#my-pod-stays-pending
