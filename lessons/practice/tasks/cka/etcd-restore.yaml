title: Restore the cluster from an etcd snapshot
competencies: [A5.4]
track: cluster
minutes: 10
alone: true
host: control-plane
variables:
  snapshot: [{early: c, good: a, late: b}, {early: a, good: b, late: c}, {early: b, good: c, late: a}]
  directory: [/var/lib/etcd-restored, /srv/etcd]
deployments: [{name: <<app>>}]
setup: |
  save() {
    pki=/etc/kubernetes/pki/etcd
    ssh control-plane "mkdir -p /var/backups && etcdctl --cacert=$pki/ca.crt --cert=$pki/server.crt --key=$pki/server.key snapshot save /var/backups/etcd-$1.db"
  }
  save <<snapshot.early>>
  kubectl create configmap licence --from-literal=seats=250
  kubectl label namespace <<ns>> example.com/licence=$(kubectl get configmap licence -o jsonpath='{.metadata.uid}')
  sleep 5
  save <<snapshot.good>>
  kubectl delete deployment/<<app>> configmap/licence
  sleep 5
  save <<snapshot.late>>
text: >-
  The Deployment `<<app>>` and the ConfigMap `licence` were deleted. `/var/backups` on `control-plane` has three snapshots of
  etcd. Only the newest was taken after the deletion. Restore the cluster from the latest one before it, and run etcd from the node's directory `<<directory>>`.
docs: ["https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#restoring-an-etcd-cluster"]
guard:
- expect: >-
    exists('Deployment', '<<app>>', '<<ns>>')
    && get('Namespace', '<<ns>>').metadata.labels['example.com/licence'] == get('ConfigMap', 'licence', '<<ns>>').metadata.uid
  say: etcd does not have the original Deployment and ConfigMap.
allow: [Pod/etcd-control-plane deleted]
checks:
- text: etcd has both objects again, and uses the new directory.
  test:
  - node: control-plane
    run: |
      checksum() { find <<directory>>/member -type f | xargs cat | sha256sum; }
      before=$(checksum) && kubectl -n <<ns>> create configmap orrery-write && test "$(checksum)" != "$before"
    say: etcd does not write to `<<directory>>` on the node. Its `--data-dir` is a path inside the container.
- text: The API server shows the restored objects, and the Deployment can be scaled.
  test:
  - run: kubectl -n <<ns>> get configmaps | grep licence && kubectl -n <<ns>> scale deployment <<app>> --replicas=2
    expect: <<workload>>.ready == 2
    within: 90s
    say: The control plane does not work with the restored data. Restart its components.
hint: Compare the snapshots' revisions with `etcdutl snapshot status`, and then see `etcdutl snapshot restore --help`.
explanation: >-
  `etcdutl snapshot status` shows each snapshot's revision, which orders them. Stop the API server, restore into a new directory,
  and point the `hostPath` of etcd's manifest at it. Restart the other components too, because their caches are newer than the data.
solution:
- node: control-plane
  line: |
    mkdir /root/stopped && mv /etc/kubernetes/manifests/*.yaml /root/stopped/ && sleep 20
    etcdutl snapshot restore /var/backups/etcd-<<snapshot.good>>.db --data-dir <<directory>>
    sed -i 's#path: /var/lib/etcd$#path: <<directory>>#' /root/stopped/etcd.yaml
    mv /root/stopped/*.yaml /etc/kubernetes/manifests/
    systemctl restart kubelet && sleep 30
wrong:
- {why: Restores the oldest snapshot, edit: {etcd-<<snapshot.good>>.db: etcd-<<snapshot.early>>.db}}
- {why: Leaves etcd on its old data, edit: {"sed -i": "true"}}
- {why: Creates the objects again, run: kubectl create deployment <<app>> --image=orrery.dev/server:1 && kubectl create configmap licence}
- {why: Keeps the old manifest beside the new one, edit: {"sed -i ": "cp /root/stopped/etcd.yaml /root/stopped/etcd-old.yaml; sed -i "}}
right:
- why: Gives the flag its value as a separate word
  edit: {"<<directory>>#'": "<<directory>>#; s#--data-dir=#--data-dir\\n    - #'"}
