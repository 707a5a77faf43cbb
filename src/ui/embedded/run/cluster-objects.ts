import type { PodView, ResourceView } from "../../../worker/protocol/protocol.ts"
import type { World } from "../../cluster/engine/world.ts"
import type { ClusterObject } from "./cluster-object.ts"

/** The cluster's objects in the order in which to suggest them: workers, running Pods and new objects first. */
export function clusterObjects({ pods, resources, nodes, hosts, keyOf }: World): readonly ClusterObject[] {
  const ownersOf = ({ owner }: PodView | ResourceView): readonly string[] => {
    const controller = resources.get(keyOf.get(owner) ?? "")
    const grandparent = resources.get(keyOf.get(controller?.owner ?? "") ?? "")
    return [controller?.name, grandparent?.name].filter((name) => name !== undefined)
  }
  const newestFirst = (a: PodView | ResourceView, b: PodView | ResourceView): number => b.createdAt - a.createdAt
  const isRunning = ({ status }: PodView): number => Number(status === "Running")
  return [
    ...[...nodes.values()]
      .toSorted((a, b) => a.taints.length - b.taints.length || a.name.localeCompare(b.name, "en", { numeric: true }))
      .map(({ name, host }) => ({ kind: "Node", name, namespace: "", owners: [], address: hosts.get(host)?.address })),
    ...[...hosts.values()].map(({ name, address }) => ({ kind: "Machine", name, namespace: "", owners: [], address })),
    ...[...pods.values()]
      .toSorted((a, b) => isRunning(b) - isRunning(a) || newestFirst(a, b))
      .map((pod) => ({
        kind: "Pod",
        name: pod.name,
        namespace: pod.namespace,
        owners: ownersOf(pod),
        address: pod.ip || undefined,
      })),
    ...[...resources.values()]
      .filter(({ kind }) => kind !== "Node")
      .toSorted(newestFirst)
      .map((resource) => {
        const { kind, name, namespace, summary } = resource
        const object = {
          kind,
          name,
          namespace,
          owners: ownersOf(resource),
          address: /\d+(\.\d+){3}/.exec(summary)?.[0],
        }
        return kind === "Service" ? { ...object, ...serviceAccess(resource) } : object
      }),
  ]
}

/** A Service's summary is its cluster IP and ports, such as `10.96.0.7:80:30080/TCP,443:30443/TCP`. */
function serviceAccess({ summary, webAddress }: ResourceView): Pick<ClusterObject, "externalAddress" | "ports"> {
  const [clusterIp = ""] = summary.split(":")
  const ports = summary.slice(clusterIp.length).matchAll(/(\d+)(?::(\d+))?\//g)
  return {
    externalAddress: webAddress?.host === clusterIp ? undefined : webAddress?.host,
    ports: [...ports].map(([, port = "", nodePort]) => ({ port, nodePort })),
  }
}
