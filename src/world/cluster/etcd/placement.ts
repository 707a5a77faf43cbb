// Where the etcd members of a topology run, and what is on their disks when the cluster starts.
import type { Files, NodeSettings } from "../../../machine/config/kubeadm/settings.ts"
import { pkiDirectory } from "../../../machine/config/kubeadm/settings.ts"
import { defaultDataDirectory, newDataDirectory } from "../../../kubernetes/etcd/data-files.ts"
import { clusterIdOf, type Member, memberId, membershipOf } from "../../../kubernetes/etcd/membership.ts"
import { emptyMvcc, type MvccState } from "../../../kubernetes/etcd/mvcc.ts"
import { etcdPort } from "../../../kubernetes/etcd/protocol.ts"
import { peerPort } from "../../../kubernetes/etcd/raft/messages.ts"
import type { Topology } from "../topology.ts"

const clusterToken = "etcd-cluster"

const peerUrlOf = ({ address }: NodeSettings): string => `https://${address}:${peerPort}`
export const clientUrlOf = ({ address }: NodeSettings): string => `https://${address}:${etcdPort}`

/** The machines of an external etcd cluster; none if etcd is stacked. */
export const externalMembers = ({ etcdTopology, etcd }: Topology): readonly NodeSettings[] =>
  etcdTopology === "external"
    ? Array.from({ length: etcd }, (_, i) => ({ name: `etcd-${i + 1}`, address: `10.0.0.${20 + i}` }))
    : []

/**
 * The data directory of a stacked member after `kubeadm init` and `kubeadm join --control-plane` have run. Its manifest
 * lists only the members that existed when it joined, so the full membership is in here.
 */
export const joinedDataDirectory = (nodes: readonly NodeSettings[], own: NodeSettings): Files =>
  dataDirectory(nodes, own, joinedIds(nodes), emptyMvcc())

export const joinedIds = (nodes: readonly NodeSettings[]): readonly string[] =>
  nodes.map((node, i) => memberId(peerUrlOf(node), i === 0 ? clusterToken : "joined"))

/** The data directory of the member `own`. `ids` has the member ID of each node. */
export function dataDirectory(
  nodes: readonly NodeSettings[],
  own: NodeSettings,
  ids: readonly string[],
  store: MvccState,
): Files {
  const members = nodes.map((node, i): Member => ({
    id: ids[i] ?? "",
    name: node.name,
    peerUrl: peerUrlOf(node),
    clientUrl: clientUrlOf(node),
    learner: false,
  }))
  const identity = {
    id: members.find(({ name }) => name === own.name)?.id ?? "",
    clusterId: clusterIdOf(members),
  }
  return newDataDirectory(defaultDataDirectory, identity, { store, membership: membershipOf(members) })
}

/** The systemd unit of an external member. */
export function serviceFile(nodes: readonly NodeSettings[], own: NodeSettings): Files {
  const pki = `${pkiDirectory}/etcd`
  const flags = [
    `--name=${own.name}`,
    `--data-dir=${defaultDataDirectory}`,
    `--listen-client-urls=https://127.0.0.1:${etcdPort},${clientUrlOf(own)}`,
    `--advertise-client-urls=${clientUrlOf(own)}`,
    `--listen-peer-urls=${peerUrlOf(own)}`,
    `--initial-advertise-peer-urls=${peerUrlOf(own)}`,
    `--initial-cluster=${nodes.map((node) => `${node.name}=${peerUrlOf(node)}`).join(",")}`,
    "--initial-cluster-state=new",
    `--cert-file=${pki}/server.crt`,
    `--key-file=${pki}/server.key`,
    `--trusted-ca-file=${pki}/ca.crt`,
    "--client-cert-auth=true",
    `--peer-cert-file=${pki}/peer.crt`,
    `--peer-key-file=${pki}/peer.key`,
    `--peer-trusted-ca-file=${pki}/ca.crt`,
    "--peer-client-cert-auth=true",
  ]
  return {
    "/etc/systemd/system/etcd.service": `[Unit]
Description=etcd key-value store
Documentation=https://etcd.io/docs/

[Service]
ExecStart=/usr/local/bin/etcd \\
  ${flags.join(" \\\n  ")}
Restart=always
RestartSec=5

[Install]
WantedBy=multi-user.target
`,
  }
}
