title: Run an agent on every worker
competencies: [D1.2, A2.4]
track: basics
minutes: 5
variables:
  directory: [/var/log, /etc/kubernetes, /var/lib/kubelet]
  mount: [/host, /mnt/node]
text: |
  Run one Pod of `busybox:1.37` on every worker without taints, also on workers that are added later, and on no other node. Name the workload `<<app>>`.
  Its container runs `sleep 86400`, and sees the node's `<<directory>>` at `<<mount>>`, read-only.
docs: [https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/]
let:
  agent: daemonSet('<<app>>', '<<ns>>')
guard:
- expect: >-
    agent.rolledOut && agent.containers.all(c, sameImage(c.image, 'busybox:1.37')
    && (c.?command.orValue([]) + c.?args.orValue([])).join(' ').contains('sleep 86400'))
  say: The DaemonSet's Pods are not all ready, or do not run `sleep 86400` in `busybox:1.37`.
allow: [DaemonSet/<<app>> hostPath]
checks:
- text: A DaemonSet has a ready Pod on each such worker, and stays off tainted nodes.
  expect: >-
    ['node-1', 'node-2'].all(n, agent.pods.exists(p, p.node == n && p.ready))
    && agent.pods.all(p, !p.node.startsWith('control-plane'))
  test:
  - survives: Time
  - let: {before: "daemonSet('<<app>>', '<<ns>>').replicas"}
    run: |
      echo '{apiVersion: v1, kind: Node, metadata: {name: future, labels: {kubernetes.io/hostname: future, kubernetes.io/os: linux, kubernetes.io/arch: amd64} } }' | kubectl create -f -
      kubectl patch node future --subresource=status -p 'status: {conditions: [{type: Ready, status: "True"}]}'
    expect: daemonSet('<<app>>', '<<ns>>').replicas > before
    within: 20s
    say: A worker that is added later would get no Pod.
- text: Its Pods mount the node's directory read-only.
  expect: agent.containers[0].volumeMounts.exists(m, m.mountPath in ['<<mount>>', '<<mount>>/'] && m.readOnly)
  test:
  - node: node-1
    run: touch <<directory>>/orrery-trial
    expect: daemonSet('<<app>>', '<<ns>>').pods.exists(p, file(p.name, '<<mount>>/orrery-trial', '<<ns>>').exists)
    say: A new file in the node's `<<directory>>` does not appear in `<<mount>>`.
hint: No `kubectl create` command writes a DaemonSet. Start from a Deployment's manifest, and add a `hostPath` volume.
explanation: kubectl has no generator for a DaemonSet. Start from a Deployment's manifest, change the kind, and remove `replicas` and `strategy`.
solution: |
  kubectl apply -f - <<EOF
  apiVersion: apps/v1
  kind: DaemonSet
  metadata: {name: <<app>>}
  spec:
    selector: {matchLabels: {app: <<app>>}}
    template:
      metadata: {labels: {app: <<app>>}}
      spec:
        volumes: [{name: node, hostPath: {path: <<directory>>}}]
        containers:
        - {name: main, image: "busybox:1.37", command: [sleep, "86400"], volumeMounts: [{name: node, mountPath: <<mount>>, readOnly: true}]}
  EOF
wrong:
- {why: Lists the present workers, edit: {"      volumes:": "      affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-1, node-2]}]}]}}}\n      volumes:"}}
- {why: Uses a Deployment, edit: {DaemonSet: Deployment}}
- {why: The mount is writable, edit: {", readOnly: true": ""}}
right:
- why: Starts the command with other shell options
  edit: {"[sleep, \"86400\"]": "[/bin/sh, -ec, \"sleep 86400\"]"}
- why: Mounts a subdirectory of the volume
  edit:
    "path: <<directory>>}": "path: $(dirname <<directory>>)}"
    "readOnly: true": "readOnly: true, subPath: $(basename <<directory>>)"
