import { deepFreeze } from "../../core/base/freeze.ts"
import type { Node } from "../../core/api/kinds/core/node.ts"
import { isSidecar, type Pod } from "../../core/api/kinds/core/pod/types.ts"
import { amountsOf, minus, plus, podRequests, type Amounts } from "../../core/api/rules/pod-requests.ts"
import { derived } from "../../core/base/memo.ts"

/** A Pod with its precomputed requests and host ports. */
export interface PodInfo {
  readonly pod: Pod
  readonly uid: string | undefined
  readonly requests: Amounts
  /**
   * The requests, with default amounts for containers that request no CPU or memory. Scoring uses these, so that Pods
   * without requests are also spread over the nodes.
   */
  readonly weights: Amounts
  readonly ports: readonly HostPort[]
}

export interface HostPort {
  readonly ip: string
  readonly protocol: string
  readonly port: number
}

/** A node with its Pods. Immutable. `node` is undefined if its Pods were seen before the Node, or outlive it. */
export interface NodeInfo {
  readonly name: string
  readonly node: Node | undefined
  readonly allocatable: Amounts
  readonly requested: Amounts
  readonly weights: Amounts
  readonly pods: readonly PodInfo[]
  readonly ports: readonly HostPort[]
  /** The sizes in bytes of the node's images, by name. */
  readonly images: Readonly<Record<string, number>>
}

/**
 * The requests that scoring assumes for a container that has none: 0.1 CPU and 200 MiB. Upstream:
 * DefaultMilliCPURequest, DefaultMemoryRequest.
 */
const assumed: Amounts = { cpu: 100, memory: 200 * 1024 * 1024 }

// Pods are frozen and are read again for every node, so their PodInfo is memoized.
export const podInfo = derived((pod: Pod): PodInfo => {
  const allocated = Boolean(pod.spec.nodeName)
  return deepFreeze({
    pod,
    uid: pod.metadata.uid,
    requests: podRequests(pod, { allocated }),
    weights: podRequests(pod, { allocated, assumed }),
    ports: hostPorts(pod),
  })
})

/** The host ports of a Pod's regular containers and sidecars. */
export function hostPorts({ spec }: Pod): readonly HostPort[] {
  const containers = [...(spec.containers ?? []), ...(spec.initContainers ?? []).filter(isSidecar)]
  return containers.flatMap(({ ports = [] }) =>
    ports
      .filter(({ hostPort = 0 }) => hostPort > 0)
      .map(({ hostIP, protocol, hostPort = 0 }) => ({
        ip: hostIP || anyAddress,
        protocol: protocol || "TCP",
        port: hostPort,
      })),
  )
}

const anyAddress = "0.0.0.0"

/** Whether two host ports on the same node conflict. */
export const portsConflict = (a: HostPort, b: HostPort): boolean =>
  a.port === b.port && a.protocol === b.protocol && (a.ip === b.ip || a.ip === anyAddress || b.ip === anyAddress)

export const emptyNode = (name: string): NodeInfo =>
  deepFreeze({ name, node: undefined, allocatable: {}, requested: {}, weights: {}, pods: [], ports: [], images: {} })

export function withNode(info: NodeInfo, node: Node | undefined): NodeInfo {
  const images = Object.fromEntries(
    (node?.status?.images ?? []).flatMap(({ names = [], sizeBytes = 0 }) =>
      names.map((name) => [name, Number(sizeBytes)]),
    ),
  )
  return deepFreeze({ ...info, node, allocatable: amountsOf(node?.status?.allocatable), images })
}

export function withPod(info: NodeInfo, added: PodInfo): NodeInfo {
  const ports = added.ports.length > 0 ? [...info.ports, ...added.ports] : info.ports
  return deepFreeze({
    ...info,
    requested: plus(info.requested, added.requests),
    weights: plus(info.weights, added.weights),
    pods: Object.freeze([...info.pods, added]),
    ports,
  })
}

/** Removes the Pod with this uid. Returns `info` unchanged if it is not there. */
export function withoutPod(info: NodeInfo, uid: string): NodeInfo {
  // Search from the end, because the newest Pods change most often.
  const place = info.pods.findLastIndex((each) => each.uid === uid)
  const removed = info.pods[place]
  if (!removed) return info
  const ports =
    removed.ports.length > 0 ? info.pods.flatMap((each) => (each === removed ? [] : each.ports)) : info.ports
  return deepFreeze({
    ...info,
    requested: minus(info.requested, removed.requests),
    weights: minus(info.weights, removed.weights),
    pods: Object.freeze(info.pods.toSpliced(place, 1)),
    ports,
  })
}
