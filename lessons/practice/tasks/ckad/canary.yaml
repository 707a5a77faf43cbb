title: Release a canary
competencies: [D2.1]
track: applications
minutes: 7
variables:
  split:
  - {percent: 20, total: 5, stable: 4, canary: 1}
  - {percent: 25, total: 4, stable: 3, canary: 1}
  - {percent: 40, total: 5, stable: 3, canary: 2}
deployments: [{name: <<app>>, replicas: <<split.total>>, labels: {track: stable}, env: {TEXT: Version 1}, service: 8080}]
text: Create a Deployment `canary` like `<<app>>`, but with the variable `TEXT` set to `Version 2`. The Service `<<app>>` must send about <<split.percent>>% of connections to it and the rest to the Deployment `<<app>>`, with <<split.total>> Pods in all.
docs: [https://kubernetes.io/docs/concepts/workloads/management/#canary-deployments]
guard: >-
  [workload('Deployment', 'canary', '<<ns>>')].all(w, w.rolledOut && w.ready > 0
  && w.pods.all(p, http(p.name, 'http://localhost:8080', '<<ns>>').body.trim() == 'Version 2')
  && w.containers.all(c, c.image == 'orrery.dev/server:1' && !has(c.command)
  && c.?env.orValue([]).all(e, e.name in ['TEXT', 'PORT'] || has(e.valueFrom.fieldRef))))
allow: [Deployment/<<app>> replicas, Deployment/canary serves]
checks:
- text: The canary differs only in its text, and the other Pods run the old version.
  expect: <<workload>>.pods.exists(p, env(p.name, '<<ns>>').TEXT == 'Version 1')
  test: [{survives: Time}]
- text: The Service's endpoints are <<split.stable>> stable Pods and <<split.canary>> of the canary.
  points: 2
  expect: >-
    [endpoints('<<app>>', '<<ns>>').addresses].all(a, a.size() == <<split.total>> && <<workload>>.pods.filter(p, p.ip in a).size() == <<split.stable>>
    && workload('Deployment', 'canary', '<<ns>>').pods.filter(p, p.ip in a).size() == <<split.canary>>
    && <<workload>>.replicas == <<split.stable>> && workload('Deployment', 'canary', '<<ns>>').replicas == <<split.canary>>)
  test:
  - traffic: {name: test, to: <<app>>.<<ns>>, rps: 20}
    wait: 3s
    expect: traffic('test').failed == 0 && reaches(<<workload>>.pods[0].name, 'http://<<app>>', '<<ns>>')
    say: Some requests to the Service fail.
explanation: "A Service spreads connections about evenly over its endpoints, so the share follows from the number of Pods. Its selector must match both Deployments, and here it also required `track: stable`."
solution:
- |
  kubectl get deployment <<app>> -o yaml |
    sed 's/^  name: <<app>>$/  name: canary/; s/track: stable/track: canary/; s/Version 1/Version 2/' | kubectl create -f -
- kubectl scale deployment canary --replicas=<<split.canary>> && kubectl scale deployment <<app>> --replicas=<<split.stable>>
- kubectl set selector service <<app>> app=<<app>>
wrong:
- {why: The Service does not select the canary, edit: {kubectl set selector: echo}}
- why: Creates the Service again with the wrong port
  edit: {"kubectl set selector service <<app>> app=<<app>>": "kubectl delete service <<app>> && kubectl create service clusterip <<app>> --tcp=80:80"}
- why: Gives the canary another setting too
  edit: {"kubectl set selector": "kubectl set env deployment/canary LATENCY_MS=900 && kubectl set selector"}
right:
- why: Gives the canary a variable with its Pod's name
  edit:
    "app=<<app>>": |-
      app=<<app>>
      kubectl patch deployment canary -p 'spec: {template: {spec: {containers: [{name: main, env: [{name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]}]}}}'
