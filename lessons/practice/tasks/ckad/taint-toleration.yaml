title: Run a Deployment on a dedicated node
competencies: [A2.5]
track: basics
minutes: 5
nodes: 1
variables:
  taint: [gpu=true, tier=batch, license=pro]
  replicas: [2, 3, 4]
setup: kubectl taint node <<node>> <<taint>>:NoSchedule
text: Create a Deployment `<<app>>` with <<replicas>> replicas of `nginx:1.27`. The scheduler must place all its Pods on `<<node>>`, and never elsewhere. Keep the node's taints, and tolerate no taint with another key.
docs: [https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/]
let:
  app: deployment('<<app>>', '<<ns>>')
  tolerations: app.podSpec.?tolerations.orValue([]).filter(t, !has(t.tolerationSeconds))
guard:
- expect: sets.equivalent(node('<<node>>').object.spec.taints.map(t, t.key + '=' + t.value + ':' + t.effect), ['<<taint>>:NoSchedule', 'dedicated=<<ns>>:NoSchedule'])
  say: The node's taints have changed.
allow: [Deployment/<<app>> pinned]
checks:
- text: The Deployment has that image and <<replicas>> replicas.
  expect: app.replicas == <<replicas>> && app.containers.exists(c, sameImage(c.image, 'nginx:1.27'))
- text: The scheduler has placed <<replicas>> ready Pods on the node, which keeps its taints. They tolerate no other key.
  points: 2
  guard:
  - expect: app.containers.exists(c, sameImage(c.image, 'nginx:1.27'))
    say: The Deployment is missing, or does not run `nginx:1.27`.
  - expect: >-
      app.rolledOut && app.ready == <<replicas>> && !has(app.podSpec.nodeName)
      && app.pods.all(p, p.node == '<<node>>') && tolerations.all(t, t.key in node('<<node>>').taints)
    say: The scheduler has not placed <<replicas>> ready Pods on `<<node>>`, or they tolerate a taint with another key.
  unless:
  - when: has(app.podSpec.nodeName)
    say: "`nodeName` bypasses the scheduler."
  - when: "!has(app.podSpec.nodeSelector) && !has(app.podSpec.affinity)"
    say: Nothing keeps the Pods off the other nodes. A toleration allows a node, and does not select it.
  - when: tolerations.exists(t, !has(t.key))
    say: A toleration without a key tolerates every taint.
  - when: tolerations.size() < 2
    say: The node has two taints, and the Pods need a toleration for each.
- text: They keep running, and run nowhere else.
  points: 2
  cumulative: true
  test:
  - survives: Time
  - run: |
      echo '{apiVersion: v1, kind: Node, metadata: {name: future, labels: {kubernetes.io/hostname: future, kubernetes.io/os: linux} } }' | kubectl create -f -
      kubectl patch node future --subresource=status -p 'status: {conditions: [{type: Ready, status: "True"}], allocatable: {cpu: 4, memory: 8Gi, pods: 110} }'
      sleep 6; kubectl cordon <<node>> && kubectl -n <<ns>> delete pods --all --now
    wait: 3s
    expect: deployment('<<app>>', '<<ns>>').pods.all(p, p.node == '')
    within: 1s
    say: The Pods go to another node, or to one that is added later, when `<<node>>` is not available.
hint: "`kubectl describe node <<node>>` shows all its taints. A toleration allows a node, but does not choose it."
explanation: A toleration only allows a Pod on a tainted node. A node selector or a required node affinity keeps it there. `nodeName` bypasses the scheduler.
solution:
- kubectl create deployment <<app>> --image=nginx:1.27 --replicas=<<replicas>>
- |
  key=$(echo <<taint>> | cut -d= -f1)
  kubectl patch deployment <<app>> -p "
  spec:
    template:
      spec:
        nodeSelector: {kubernetes.io/hostname: <<node>>}
        tolerations: [{key: dedicated, operator: Exists}, {key: $key, operator: Exists}]"
wrong:
- {why: Only tolerates the taints, edit: {"nodeSelector: {kubernetes.io/hostname: <<node>>}": ""}}
- {why: Bypasses the scheduler, edit: {"nodeSelector: {kubernetes.io/hostname: <<node>>}": "nodeName: <<node>>"}}
- why: Excludes only the present workers
  edit: {"nodeSelector: {kubernetes.io/hostname: <<node>>}": "affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: NotIn, values: [node-1, node-2]}]}]}}}"}
- why: Weakens the other taint
  edit:
    "kubectl create": |-
      kubectl taint node <<node>> dedicated- && kubectl taint node <<node>> dedicated=<<ns>>:PreferNoSchedule
      kubectl create
right:
- {why: Names the image in full, edit: {"--image=nginx": "--image=docker.io/library/nginx"}}
