title: Share scratch space between containers
competencies: [D1.4, D1.3]
track: basics
minutes: 5
variables:
  limit: [32Mi, 64Mi, 128Mi]
  path: [/cache, /scratch, /work]
text: |
  Create a Pod `<<app>>` with the containers `writer` and `reader`. Both run `sleep 86400` in `busybox:1.37`.
  They share a directory at `<<path>>`, which is held in memory, is limited to <<limit>>, and ends with the Pod. `reader` must not be able to write to it.
docs: [https://kubernetes.io/docs/concepts/storage/volumes/#emptydir]
let:
  podSpec: get('Pod', '<<app>>', '<<ns>>').spec
guard:
- expect: >-
    pods('', '<<ns>>').exists(p, p.name == '<<app>>' && p.ready)
  say: The Pod is missing or not ready.
- expect: >-
    get('Pod', '<<app>>', '<<ns>>').spec.containers.all(c, c.name in ['writer', 'reader'] && sameImage(c.image, 'busybox:1.37')
    && (c.?command.orValue([]) + c.?args.orValue([])).join(' ').contains('sleep 86400'))
  say: Its containers must be `writer` and `reader`, and run `sleep 86400` in `busybox:1.37`.
checks:
- text: "`reader` sees what `writer` writes, and cannot write."
  test:
  - {run: kubectl -n <<ns>> exec <<app>> -c writer -- touch <<path>>/a && kubectl -n <<ns>> exec <<app>> -c reader -- ls <<path>>/a, say: The directory is not shared.}
  - run: |
      for path in {{ get('Pod', '<<app>>', '<<ns>>').spec.containers.filter(c, c.name == 'reader')[0].volumeMounts.map(m, m.mountPath).join(' ') }}; do
        kubectl -n <<ns>> exec <<app>> -c reader -- touch $path/b
      done
      kubectl -n <<ns>> exec <<app>> -c writer -- test ! -e <<path>>/b
    say: "`reader` can write."
  unless:
  - when: podSpec.containers.exists(c, c.name == 'reader' && c.volumeMounts.exists(m, m.mountPath.startsWith('<<path>>') && !m.?readOnly.orValue(false)))
    say: The mount in `reader` is not `readOnly`.
- text: The volume is in memory, with the limit.
  expect: >-
    podSpec.volumes.exists(v, v.emptyDir.medium == 'Memory' && amount(v.emptyDir.sizeLimit) == amount('<<limit>>')
    && podSpec.containers.all(c, c.volumeMounts.exists(m, m.name == v.name
    && m.mountPath in ['<<path>>', '<<path>>/'])))
  unless:
  - when: podSpec.volumes.exists(v, has(v.emptyDir) && !has(v.emptyDir.medium))
    say: An `emptyDir` is on the node's disk unless its `medium` is `Memory`.
hint: See `kubectl explain pod.spec.volumes.emptyDir`. Each container has its own mount of the volume.
explanation: "An `emptyDir` with `medium: Memory` is a tmpfs, and its files count towards the memory of the container that writes them. `readOnly` belongs to each mount."
solution: |
  kubectl apply -f - <<EOF
  apiVersion: v1
  kind: Pod
  metadata: {name: <<app>>}
  spec:
    volumes: [{name: shared, emptyDir: {medium: Memory, sizeLimit: <<limit>>}}]
    containers:
    - {name: writer, image: "busybox:1.37", command: [sleep, "86400"], volumeMounts: [{name: shared, mountPath: <<path>>}]}
    - {name: reader, image: "busybox:1.37", command: [sleep, "86400"], volumeMounts: [{name: shared, mountPath: <<path>>, readOnly: true}]}
  EOF
wrong:
- {why: Both can write, edit: {", readOnly: true": ""}}
- {why: Mounts the volume a second time, edit: {"readOnly: true}": "readOnly: true}, {name: shared, mountPath: /mnt}"}}
right:
- why: Starts the command with other shell options
  edit: {"[sleep, \"86400\"]": "[/bin/sh, -ec, \"sleep 86400\"]"}
