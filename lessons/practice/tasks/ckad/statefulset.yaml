title: Give replicas stable names and their own volumes
competencies: [D1.2, D1.4]
track: applications
minutes: 8
variables:
  size: [1Gi, 2Gi, 3Gi]
  path: [/data, /var/lib/store]
text: |
  Create a StatefulSet `<<app>>` with 2 replicas of `nginx:1.27`.
  - Each replica keeps `<<path>>` on its own volume of <<size>>, of the class `standard`, even if it is scaled away and back.
  - Other Pods reach each replica by name, as in `http://<<app>>-1.<<app>>`.
docs: [https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/]
let:
  app: statefulSet('<<app>>', '<<ns>>')
  claims: app.object.spec.volumeClaimTemplates.map(t, get('pvc', t.metadata.name + '-<<app>>-0', '<<ns>>').spec)
allow: [StatefulSet/<<app>> serves]
checks:
- text: A headless Service has the name that the replicas' addresses need.
  expect: get('Service', '<<app>>', '<<ns>>').spec.clusterIP == 'None'
- text: Each replica has its own volume of that size and class, which outlives its Pod.
  points: 2
  guard: &ready
  - expect: app.replicas == 2 && app.rolledOut && app.containers.exists(c, sameImage(c.image, 'nginx:1.27'))
    say: The StatefulSet does not have 2 ready replicas of `nginx:1.27`.
  expect: claims.exists(c, c.storageClassName == 'standard' && amount(c.resources.requests.storage) == amount('<<size>>'))
  test:
  - let: {server: "statefulSet('<<app>>', '<<ns>>').containers.filter(c, sameImage(c.image, 'nginx:1.27'))[0].name"}
    run: kubectl -n <<ns>> exec <<app>>-1 -c {{ server }} -- touch <<path>>/mark && kubectl -n <<ns>> scale statefulset <<app>> --replicas=1
    expect: "!exists('Pod', '<<app>>-1', '<<ns>>')"
    within: 60s
  - run: sleep 5 && kubectl -n <<ns>> scale statefulset <<app>> --replicas=2
    expect: file('<<app>>-1:' + server, '<<path>>/mark', '<<ns>>').exists && !file('<<app>>-0:' + server, '<<path>>/mark', '<<ns>>').exists
    within: 90s
    say: A file in `<<path>>` is lost with its Pod, or is shared.
- text: A new Pod reaches both replicas by name.
  points: 2
  guard: *ready
  test:
  - pod: {namespace: <<ns>>}
    expect: reaches('new', 'http://<<app>>-0.<<app>>') && reaches('new', 'http://<<app>>-1.<<app>>')
    say: The replicas' names do not resolve.
  - survives: Time
  unless:
  - when: app.object.spec.?serviceName.orValue('') != '<<app>>'
    say: The StatefulSet's `serviceName` is not `<<app>>`. It is the second part of each Pod's DNS name.
  - when: get('Service', '<<app>>', '<<ns>>').spec.clusterIP != 'None'
    say: The Service has a cluster IP. The Pods' own names come from a headless Service.
hint: "You need a headless Service, and two fields of the StatefulSet: `serviceName` and `volumeClaimTemplates`."
explanation: The Pods get DNS names from the headless Service that `serviceName` names. Each entry of `volumeClaimTemplates` gives every replica a claim.
solution:
- kubectl create service clusterip <<app>> --clusterip=None --tcp=80
- |
  kubectl apply -f - <<EOF
  apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: <<app>>}
  spec:
    serviceName: <<app>>
    replicas: 2
    selector: {matchLabels: {app: <<app>>}}
    template:
      metadata: {labels: {app: <<app>>}}
      spec:
        containers: [{name: main, image: "nginx:1.27", volumeMounts: [{name: data, mountPath: <<path>>}]}]
    volumeClaimTemplates:
    - metadata: {name: data}
      spec: {storageClassName: standard, accessModes: [ReadWriteOnce], resources: {requests: {storage: <<size>>}}}
  EOF
- kubectl rollout status statefulset <<app>>
wrong:
- {why: Creates no Service, edit: {kubectl create service: echo}}
- {why: Mounts another path, edit: {"mountPath: <<path>>": "mountPath: /mnt"}}
- why: Shares one claim, with a directory for each replica
  run: |
    kubectl create service clusterip <<app>> --clusterip=None --tcp=80
    echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {storageClassName: standard, accessModes: [ReadWriteOnce], resources: {requests: {storage: <<size>>}}}}' | kubectl apply -f -
    echo '{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: <<app>>}, spec: {serviceName: <<app>>, replicas: 2, selector: {matchLabels: {app: <<app>>}}, template: {metadata: {labels: {app: <<app>>}}, spec: {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {app: <<app>>}}, topologyKey: kubernetes.io/hostname}]}}, volumes: [{name: data, persistentVolumeClaim: {claimName: data}}], containers: [{name: main, image: "nginx:1.27", env: [{name: P, valueFrom: {fieldRef: {fieldPath: metadata.name}}}], volumeMounts: [{name: data, mountPath: <<path>>, subPathExpr: $(P)}]}]}}}}' | kubectl apply -f -
    kubectl rollout status statefulset <<app>>
- {why: Deletes a replica's volume when it is scaled down, edit: {"replicas: 2": "replicas: 2\n  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}"}}
right:
- why: Lists a helper container first
  edit: {"containers: [{name: main": "containers: [{name: helper, image: \"busybox:1.37\", command: [sleep, infinity]}, {name: main"}
- why: Pins the image by its digest
  edit:
    kubectl apply: docker pull nginx:1.27; digest=$(docker inspect nginx:1.27 | jq -r '.[0].RepoDigests[0]' | cut -d@ -f2); kubectl apply
    '"nginx:1.27"': '"nginx:1.27@$digest"'
