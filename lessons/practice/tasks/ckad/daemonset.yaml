title: Run an agent on every node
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
guard:
- expect: >-
    [workload('DaemonSet', '<<app>>', '<<ns>>')].all(w, w.rolledOut && w.containers.all(c, sameImage(c.image, 'busybox:1.37')
    && (c.?command.orValue([]) + c.?args.orValue([])).join(' ').trim().matches('^([/a-z]*sh (-[a-z]+ )+(exec )?)?(/bin/)?(busybox )?sleep 86400;?$')))
  say: The DaemonSet's Pods are not all ready, or do not run `sleep 86400` in `busybox:1.37`.
allow: [DaemonSet/<<app>> hostPath]
checks:
- text: A DaemonSet has a ready Pod on each such worker, and stays off tainted nodes.
  expect: >-
    [workload('DaemonSet', '<<app>>', '<<ns>>').pods].all(ps, ['node-1', 'node-2'].all(n, ps.exists(p, p.node == n && p.ready))
    && ps.all(p, !p.node.startsWith('control-plane') && p.object.spec.tolerations.all(t, t.key.startsWith('node.kubernetes.io/'))))
  test:
  - survives: Time
  - let: {before: "workload('DaemonSet', '<<app>>', '<<ns>>').replicas"}
    run: |
      echo '{apiVersion: v1, kind: Node, metadata: {name: future, labels: {kubernetes.io/hostname: future, kubernetes.io/os: linux, kubernetes.io/arch: amd64} } }' | kubectl create -f -
      kubectl patch node future --subresource=status -p 'status: {conditions: [{type: Ready, status: "True"}]}'
    expect: workload('DaemonSet', '<<app>>', '<<ns>>').replicas > before
    within: 20s
    say: A worker that is added later would get no Pod.
- text: Its Pods mount the node's directory read-only, and nothing else of the node.
  expect: >-
    [workload('DaemonSet', '<<app>>', '<<ns>>').object.spec.template.spec].all(s, (s.containers + s.?initContainers.orValue([])).all(c,
    c.?volumeMounts.orValue([]).all(m, !s.volumes.exists(v, v.name == m.name && has(v.hostPath)) || m.readOnly && m.mountPath in ['<<mount>>', '<<mount>>/'])))
  test:
  - node: node-1
    run: touch <<directory>>/orrery-trial
    expect: workload('DaemonSet', '<<app>>', '<<ns>>').pods.exists(p, file(p.name, '<<mount>>/orrery-trial', '<<ns>>').exists)
    say: A new file in the node's `<<directory>>` does not appear in `<<mount>>`.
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
- why: Also mounts the node's root directory
  edit: {"volumes: [": "volumes: [{name: root, hostPath: {path: /}}, ", "volumeMounts: [": "volumeMounts: [{name: root, mountPath: /node}, "}
- why: Tolerates a taint that no node has yet
  edit: {"      volumes:": "      tolerations: [{key: dedicated, operator: Exists}]\n      volumes:"}
- why: Mounts an empty subdirectory
  edit: {"readOnly: true": "readOnly: true, subPathExpr: empty"}
- why: Sleeps for a shorter time
  edit: {"[sleep, \"86400\"]": "[sh, -c, \"exec sleep 3600; sleep 86400\"]"}
right:
- why: Starts the command with other shell options
  edit: {"[sleep, \"86400\"]": "[/bin/sh, -ec, \"sleep 86400\"]"}
- why: Mounts a subdirectory of the volume
  edit:
    "path: <<directory>>}": "path: $(dirname <<directory>>)}"
    "readOnly: true": "readOnly: true, subPath: $(basename <<directory>>)"
