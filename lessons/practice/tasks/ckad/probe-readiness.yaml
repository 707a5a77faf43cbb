title: Keep traffic from Pods that are not ready
competencies: [D3.2, A2.4]
track: applications
minutes: 4
variables:
  port: [8080, 8443, 9090]
  path: [/ready, /healthz, /status]
  period: [3, 5]
deployments: [{name: <<app>>, replicas: 2, service: <<port>>, env: {PORT: "<<port>>", HEALTH_PATH: <<path>>}}]
text: The server of the Deployment `<<app>>` reports its health at `<<path>>`. When it is overloaded, it answers every request with status 503. Check that path every <<period>> seconds, so that such a Pod leaves the Service within half a minute. It must not be restarted.
docs: [https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/]
let:
  readinessProbe: <<workload>>.containers[0].readinessProbe
guard:
- expect: <<workload>>.rolledOut
  say: The rollout has not finished.
checks:
- text: The path is checked every <<period>> seconds, and all Pods are ready.
  expect: >-
    readinessProbe.periodSeconds == <<period>>
    && (has(readinessProbe.exec) ? readinessProbe.exec.command.join(' ').matches(':<<port>><<path>>($|[^a-z/])') : '<<path>>' in [readinessProbe.httpGet.path, '/' + readinessProbe.httpGet.path])
  unless:
  - when: <<workload>>.containers.all(c, has(c.livenessProbe) && !has(c.readinessProbe))
    say: A liveness probe restarts the container. To only take the Pod out of the Service, use a readiness probe.
- text: A Pod that fails the check leaves the Service, and is not restarted.
  expect: has(<<workload>>.containers[0].readinessProbe)
  test:
  - survives: Time
  - let: {victim: "<<workload>>.pods[0].name"}
    fault: {kind: ReadinessFail, target: {names: ["{{ victim }}"], namespace: <<ns>>}}
    expect: endpoints('<<app>>', '<<ns>>').ready == <<workload>>.replicas - 1
    within: 33s
    say: A Pod whose server answers with status 503 is still in the Service after half a minute.
  - expect: >-
      <<workload>>.containers.all(c, [c.?livenessProbe.orValue({}), c.?startupProbe.orValue({})].all(p,
      !has(p.httpGet) && !p.?exec.?command.orValue([]).join(' ').matches('wget|curl')))
    within: 0s
    say: A liveness or startup probe restarts a Pod whose server answers with status 503.
hint: Only one kind of probe never restarts a container. A probe connects to the container's port, not to the Service's.
explanation: A failing readiness probe takes a Pod out of its Services. Only liveness and startup probes restart a container.
solution: |
  kubectl patch deployment <<app>> -p '
  spec:
    template:
      spec:
        containers: [{name: main, readinessProbe: {httpGet: {path: <<path>>, port: <<port>>}, periodSeconds: <<period>>}}]'
wrong:
- {why: Adds a liveness probe, edit: {readinessProbe: livenessProbe}}
- {why: Probes the Service's port, edit: {"port: <<port>>": "port: 80"}}
- why: Runs a command that ignores the status
  edit: {"httpGet: {path: <<path>>, port: <<port>>}": "exec: {command: [sh, -c, \"wget -qO- http://localhost:<<port>><<path>> || true\"]}"}
- why: Restarts a Pod that fails the check while it starts
  edit: {"name: main,": "name: main, startupProbe: {httpGet: {path: <<path>>, port: <<port>>}, periodSeconds: 3},"}
- {why: Keeps a failing Pod for a minute or more, edit: {"periodSeconds:": "failureThreshold: 17, periodSeconds:"}}
right:
- why: Probes with a command
  edit: {"httpGet: {path: <<path>>, port: <<port>>}": "exec: {command: [wget, -qO-, \"http://localhost:<<port>><<path>>\"]}"}
- {why: Also checks that the port is open, edit: {"name: main,": "name: main, livenessProbe: {tcpSocket: {port: <<port>>}},"}}
- why: Adds a liveness probe that sends no request
  edit: {"name: main,": "name: main, livenessProbe: {exec: {command: [ls, /]}},"}
- why: Adds replicas, and names the port
  edit:
    "name: main,": "name: main, ports: [{name: web, containerPort: <<port>>}],"
    "port: <<port>>},": "port: web},"
    "<<period>>}}]'": |-
      <<period>>}}]'
      kubectl scale deployment <<app>> --replicas=4
