apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: slow-start}
spec:
  title: The monitoring server keeps restarting
  description: >-
    Deployment metrics ran for months. Since a planned restart, its container restarts over and over, and the dashboards
    are empty. Get it serving again without discarding its stored data or giving up its ability to recover from a hang.
    Change only what is needed, and give up no safeguard, setting or data for it.
  minutes: 10
  difficulty: 2
  knowledge: Commands
  cluster: {profile: 4, nodes: 2}
  params:
    load: {pick: "[35, 45, 55]"}
  manifests: [slow-start-app.yaml]
  traffic: [{name: users, to: svc/metrics, rps: 2}]
  timeline:
  - name: grow-data
    at: 1s
    reveal: OnGoal
    do: {patch: {object: configmap/stored-data, with: {data: {loadSeconds: "{{ load }}"}}}}
  - name: planned-restart
    at: 3s
    reveal: Always
    do:
      kubectl: rollout restart deployment/metrics
  - name: alert
    when: traffic('users').failed > 3
    do: {say: "Alert: dashboards cannot reach metrics."}
  let:
    metrics: deployment('metrics')
  goals:
  - name: service-restored
    within: 20m
    stable: 20s
    points: 10
    let:
      hasProbes: metrics.containers.exists(c, has(c.livenessProbe) && has(c.readinessProbe))
    expect: >-
      metrics.rolledOut && endpoints('metrics').ready > 0 && hasProbes
      && env('app=metrics').START_SECONDS == string(load) && traffic('users', duration('3s')).success == 1
      && get('ConfigMap', 'stored-data').data.loadSeconds == string(load)
    preserve: {allow: [ConfigMap/stored-data data, Deployment/metrics probes:startup|liveness]}
    test:
    - let: {server: "metrics.pods[0]"}
      fault: {kind: ServerHang, target: {names: ["{{ server.name }}"]}}
      expect: pods().exists(p, p.name == server.name && p.restarts > server.restarts)
      within: 5m
      say: The server answers, but if it hung, it would not be restarted within 5 minutes. The liveness probe must send it a request.
    - expect: reaches(server.name, 'http://localhost:8080')
      within: 2m
      say: The server answers, but would not come back after its next restart.
    - expect: >-
        metrics.containers.all(c, !has(c.startupProbe)
        || [c.startupProbe.periodSeconds, c.startupProbe.timeoutSeconds].all(each, each * c.startupProbe.failureThreshold <= 3600))
      within: 0s
      say: A server that hangs while it starts would not be restarted for more than an hour.
    unless:
    - when: "!exists('Deployment', 'metrics')"
      say: The dashboards need Deployment metrics.
    - when: "!hasProbes"
      say: >-
        Keep the liveness and readiness probes. Without them, a hung server is not restarted and still gets traffic.
    - when: >-
        elapsed > duration('10s') && endpoints('metrics').ready > 0
        && env('app=metrics')[?'START_SECONDS'].orValue('') != string(load)
      say: >-
        The server must load all of its data, which takes {{ load }} seconds. Restore that setting and restart it.
    - when: metrics.containers.all(c, !has(c.startupProbe) && c.livenessProbe.?initialDelaySeconds.orValue(0) == 0)
      say: Without a startup probe, the liveness probe begins at once and can kill the server before it listens.
    - when: >-
        elapsed > duration('5s') && !(get('ConfigMap', 'stored-data').data.loadSeconds == string(load))
      say: The stored data has shrunk, so the next start would load only part of it.
    - when: "true"
      say: The server is not answering requests yet.
  hints:
  - goal: service-restored
    after: 30s
    text: >-
      Does the server crash, or is it stopped? Read kubectl describe pod -l app=metrics and kubectl logs
      deployment/metrics --previous.
  - goal: service-restored
    after: 2m
    cost: 1
    text: >-
      Compare the startup time in the log with the startup probe's periodSeconds multiplied by its failureThreshold.
  - goal: service-restored
    after: 4m
    cost: 3
    text: >-
      Run kubectl edit deployment metrics, and raise the startup probe's failureThreshold to 30. Then give the server
      a minute.
  debrief: |
    **Cause.** The server's data had grown, and loading it took longer than the startup probe allowed: 4 failures, 5
    seconds apart. The kubelet killed the container each time, and loading began again. A rollback cannot help,
    because the old template has the same probe.

    **Diagnosis.**

    - `kubectl describe pod -l app=metrics` shows failed startup probes, followed by `Killing`.
    - `kubectl logs deployment/metrics --previous` shows a shutdown before the server listens.

    **Fix.** Raise the startup probe's `failureThreshold` well beyond the slowest start. That does not delay a fast
    start, because the probe ends at its first success.

    **The real incident.** In April 2024, Prometheus on the UK Ministry of Justice's Cloud Platform kept restarting
    before it had replayed its write-ahead log. The team raised the startup probe's limit from 15 to 30 minutes. Read
    [the
    report](https://github.com/ministryofjustice/cloud-platform/blob/4318fa0ec517dbcd85f38dd5c2afea39f083096c/runbooks/source/incidents/2024-04-15-prometheus.html.md.erb).
    Here a fixed delay of under a minute stands in for the replay.
