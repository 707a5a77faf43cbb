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
text: >-
  Create a Deployment `canary` like `<<app>>`, but whose Pods have the label `track: canary` and the variable `TEXT` set to `Version 2`. The Service `<<app>>` must send about <<split.percent>>% of connections to it and the rest to the Deployment `<<app>>`, with <<split.total>> Pods in all.
docs: [https://kubernetes.io/docs/concepts/workloads/management/#canary-deployments]
let:
  canary: deployment('canary', '<<ns>>')
  addresses: endpoints('<<app>>', '<<ns>>').addresses
  deploymentSpec: get('Deployment', 'canary', '<<ns>>').spec
guard:
- expect: >-
    canary.rolledOut && canary.ready > 0
    && canary.pods.all(p, http(p.name, 'http://localhost:8080', '<<ns>>').body.trim() == 'Version 2')
  say: The Deployment `canary` is missing, or its Pods do not all answer with `Version 2`.
- expect: >-
    deploymentSpec.template.metadata.labels.track == 'canary'
    && !selects(deploymentSpec.selector, <<workload>>.object.spec.template.metadata.labels)
  say: "The canary's Pods do not have the label `track: canary`, or its selector also matches the stable Pods."
- expect: sameImage(canary.containers[0].image, 'orrery.dev/server:1')
  say: The canary has another image.
allow: [Deployment/<<app>> replicas, Deployment/canary serves]
checks:
- text: The Deployment `canary` differs only in its label and text, and the other Pods run the old version.
  expect: <<workload>>.pods.exists(p, env(p.name, '<<ns>>').TEXT == 'Version 1')
  test: [{survives: Time}]
- text: The Service's endpoints are <<split.stable>> stable Pods and <<split.canary>> of the canary.
  points: 2
  expect: >-
    <<workload>>.replicas == <<split.stable>> && canary.replicas == <<split.canary>>
    && addresses.size() == <<split.total>> && (<<workload>>.pods + canary.pods).all(p, p.ip in addresses)
  test:
  - traffic: {name: test, to: <<app>>.<<ns>>, rps: 20}
    wait: 3s
    expect: traffic('test').failed == 0 && reaches(<<workload>>.pods[0].name, 'http://<<app>>', '<<ns>>')
    say: Some requests to the Service fail.
  unless:
  - when: "'track' in get('Service', '<<app>>', '<<ns>>').spec.selector"
    say: The Service's selector has the label `track`, so it matches only one of the Deployments.
hint: A Service spreads connections evenly over the Pods that it selects. Read its selector first.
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
- why: Keeps the labels of the stable Pods, so that the selectors overlap
  edit: {" s/track: stable/track: canary/;": "", kubectl set selector: echo}
right:
- why: Gives the canary a variable with its Pod's name
  edit:
    "app=<<app>>": |-
      app=<<app>>
      kubectl patch deployment canary -p 'spec: {template: {spec: {containers: [{name: main, env: [{name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]}]}}}'
