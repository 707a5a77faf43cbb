title: The Pods are evicted for using too much local storage
level: 2
stage: ready
alone: true
symptoms: [release-stuck]
needs: [server, standard]
release:
  build: {files: {/app/start.sh: "#!/bin/sh\necho 'unpacking 300 MiB of assets into /cache'\nfallocate -l 300M /cache/assets\nsleep 15\nexport CALLS=\"$UPSTREAM_URL\" TEXT=\"<<name>> on $HOSTNAME\"\nexec /server\n"}}
  container: {volumeMounts: [{name: cache, mountPath: /cache}]}
  pod: {volumes: [{name: cache, emptyDir: {sizeLimit: 100Mi}}]}
evidence:
- {run: kubectl get events -n <<namespace>>, shows: exceeds the limit}
repair: |
  kubectl patch deployment/<<name>> -n <<namespace>> -p 'spec: {template: {spec: {volumes: [{name: cache, emptyDir: {sizeLimit: 500Mi}}]}}}'
allow: [<<kind>>/<<name>> volumes:/cache]
let:
  podSpec: workload('<<kind>>', '<<name>>', '<<namespace>>').podSpec
  cacheMount: podSpec.containers[0].volumeMounts.filter(m, m.mountPath in ['/cache', '/cache/'])[0]
  cache: podSpec.volumes.filter(v, v.name == cacheMount.name)[0]
  cacheLimit: amount(cache.emptyDir.?sizeLimit.orValue(podSpec.containers[0].resources.?limits[?'ephemeral-storage'].orValue('0')))
test:
- expect: "!has(cache.emptyDir) || cache.emptyDir.?medium.orValue('') == 'Memory' || cacheLimit > 0.0 && cacheLimit <= amount('10Gi')"
  within: 0s
  say: The release needs a volume at `/cache`, and a bound on its size that protects the node, at most 10Gi.
- run: kubectl exec <<resource>> -n <<namespace>> -c <<name>> -- test -s /cache/assets
  say: <<name>> starts, but could not unpack its assets into `/cache`.
why: evict
hints:
- New Pods of <<name>> start and are then replaced. Read `kubectl get events -n <<namespace>>`.
- Raise the `sizeLimit` of the volume above what the log says that the application unpacks.
explanation: >-
  The new version unpacks 300 MiB into an `emptyDir` whose `sizeLimit` is 100Mi. The write succeeds, but the kubelet
  checks usage periodically and evicts the Pod.
lesson: volumes
docs: https://kubernetes.io/docs/concepts/storage/volumes/#emptydir
