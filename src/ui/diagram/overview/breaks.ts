import type { Micros } from "../../../base/time.ts"
import type { HostView, PodView, ResourceView } from "../../../protocol/protocol.ts"
import type { Flows } from "../../engine/flows.ts"
import { addressesOf } from "../../traffic/stats.ts"
import { countBehind } from "../door-words.ts"

/** A way that leads nowhere for as long as something lasts, by the ends of its lane. */
export interface Break {
  readonly from: string
  readonly to: string
}

export const clusterDns = "services/kube-system/kube-dns"

interface Known {
  readonly hosts: ReadonlyMap<string, Pick<HostView, "name" | "role" | "cut" | "condition">>
  readonly resources: { get(key: string): Pick<ResourceView, "endpoints" | "nonPodAddresses"> | undefined }
  readonly pods: { values(): Iterable<Pick<PodView, "ip" | "node">> }
  readonly traffic: Flows
  readonly now: Micros
}

/** Whether a Service leads to nobody: whoever asks there is refused. */
export function isDeserted({
  endpoints,
  nonPodAddresses = [],
}: Pick<ResourceView, "endpoints" | "nonPodAddresses">): boolean {
  return endpoints !== undefined && nonPodAddresses.length === 0 && countBehind(endpoints).ready === 0
}

/** What is cut off from the API server, users from names while no DNS answers, and from machines where none of their requests is answered. */
export function breaksOf({ hosts, resources, pods, traffic, now }: Known): readonly Break[] {
  const all = [...hosts.values()]
  const plane = all.find(({ role }) => role === "control-plane")
  if (!plane) return []
  const door = `${plane.name}/kube-apiserver`
  const cut = all.filter(
    (host) =>
      host !== plane &&
      host.condition !== "down" &&
      (host.cut || plane.cut) &&
      host.role !== "registry" &&
      host.role !== "cloud",
  )
  const dns = resources.get(clusterDns)
  const users = all.find(({ role }) => role === "users")
  const nameless = users !== undefined && dns !== undefined && isDeserted(dns)
  return [
    ...cut.map(({ name }) => ({ from: name, to: door })),
    ...(nameless ? [{ from: users.name, to: clusterDns }] : []),
    ...(users ? silentNodes(pods, traffic, now).map((to) => ({ from: users.name, to })) : []),
  ]
}

/** Machines from which users get nothing but failures just now, whatever they ask there. */
function silentNodes(pods: Known["pods"], traffic: Flows, now: Micros): readonly string[] {
  const told = [...traffic.values()].map((flow) => addressesOf(flow, now))
  const failing = new Set(told.flatMap((each) => each.failing))
  if (failing.size === 0) return []
  const answering = new Set(told.flatMap((each) => each.answering))
  const nodesOf = (addresses: ReadonlySet<string>): ReadonlySet<string> =>
    new Set([...pods.values()].flatMap(({ ip, node }) => (ip !== "" && addresses.has(ip) ? [node] : [])))
  const alive = nodesOf(answering)
  return [...nodesOf(failing)].filter((node) => !alive.has(node)).toSorted()
}
