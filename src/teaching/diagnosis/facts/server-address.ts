// The addresses at which the cluster's API server is meant to be reached.
import { listAt, nameOf, textAt, valueAt } from "../../../core/base/json-path.ts"
import type { ClusterSnapshot } from "./snapshot.ts"

/** Such as "10.0.0.10:6443". kubeadm publishes it in the ConfigMap cluster-info. */
export const publishedServer = (snapshot: ClusterSnapshot): string | undefined =>
  /server: https:\/\/(\S+)/.exec(
    textAt(snapshot.object("configmaps/kube-public/cluster-info"), "data", "kubeconfig"),
  )?.[1]

/** Whether it is known to be neither the published address nor that of one control plane node. */
export function isForeignServer(server: string, snapshot: ClusterSnapshot): boolean {
  const published = publishedServer(snapshot)
  const hosts = snapshot
    .list("nodes")
    .filter((node) => valueAt(node, ["metadata", "labels", "node-role.kubernetes.io/control-plane"]) !== undefined)
    .flatMap((node) => [nameOf(node), ...listAt(node, "status", "addresses").map((each) => textAt(each, "address"))])
  return published !== undefined && ![published, ...hosts.map((host) => `${host}:6443`)].includes(server)
}
