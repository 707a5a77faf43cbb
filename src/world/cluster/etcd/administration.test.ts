import { expect, test } from "vitest"
import { runCase } from "../../../dev/testing/case-runner.ts"
import { defaultTopology } from "../topology.ts"

const credentials =
  "p=/etc/kubernetes/pki/etcd; export ETCDCTL_CACERT=$p/ca.crt ETCDCTL_CERT=$p/server.crt ETCDCTL_KEY=$p/server.key"
const external = { ...defaultTopology, nodes: 1, etcdTopology: "external", etcd: 3 } as const

test("an external member that lost its data must be removed and added again @slow", () => {
  const session = `
etcd-1$ systemctl stop etcd; rm -r /var/lib/etcd; systemctl start etcd; sleep 2; journalctl -u etcd -n 1
expect has already been bootstrapped
etcd-2$ ${credentials}; etcdctl member add etcd-4 --peer-urls https://10.0.0.23:2380
expect unhealthy cluster
etcd-2$ id() { etcdctl member list | grep 10.0.0.20 | cut -d, -f1; }; etcdctl member remove $(id)
etcd-2$ etcdctl member add etcd-1 --learner --peer-urls https://10.0.0.20:2380; etcdctl member promote $(id)
expect added as learner[^]*in sync with leader
etcd-1$ sed -i s/state=new/state=existing/ /etc/systemd/system/etcd.service; systemctl daemon-reload; sleep 8
etcd-2$ etcdctl member promote $(id); sleep 1; etcdctl endpoint health --cluster
expect promoted in cluster .*\\n(.* is healthy.*\\n){3}\\[exit 0
etcd-3$ systemctl stop etcd; sleep 3
$ kubectl create configmap proof
expect created`
  expect(runCase(session, external)).toEqual([])
})

test("three members are restored from one snapshot @slow", () => {
  const peers = [1, 2, 3].map((n) => `etcd-${n}=https://10.0.0.${19 + n}:2380`)
  const restore = (peer: string): string =>
    `${peer.split("=")[0]}$ systemctl stop etcd; rm -r /var/lib/etcd; etcdutl snapshot restore s.db --data-dir /var/lib/etcd --name ${peer.replace("=", " --initial-advertise-peer-urls ")} --initial-cluster ${peers.join()} --bump-revision 1000000000 --mark-compacted`
  const session = `
$ kubectl create configmap earlier; sleep 1
etcd-1$ ${credentials}; etcdctl snapshot save s.db
$ scp etcd-1:s.db .; scp s.db etcd-2:; scp s.db etcd-3:; kubectl delete configmap earlier; kubectl create configmap later
${peers.map(restore).join("\n")}
$ for n in 1 2 3; do ssh etcd-$n systemctl start etcd; done; sleep 10; kubectl get configmaps
expect ^earlier
reject ^later`
  expect(runCase(session, external)).toEqual([])
})

test("the former members cannot take over a member that was forced into a new cluster @medium", () => {
  const session = `
$ for n in 1 2 3; do ssh etcd-$n systemctl stop etcd; done
etcd-1$ sed -i 's/--name/--force-new-cluster --name/' /etc/systemd/system/etcd.service; systemctl daemon-reload; systemctl start etcd
$ sleep 3; for n in 2 3; do ssh etcd-$n systemctl start etcd; done; sleep 3
etcd-2$ journalctl -u etcd
expect permanently removed from the cluster
etcd-1$ ${credentials}; etcdctl put a 1; etcdctl member list | wc -l
expect ^OK\\n1$`
  expect(runCase(session, external)).toEqual([])
})
