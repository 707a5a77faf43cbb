import type { INode } from "kubernetes-models/v1"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Served } from "../../../core/api/meta.ts"
import { amountsOf, podRequests } from "../../../core/api/rules/pod-requests.ts"
import type { GraphObject, ObjectGraph } from "../../protocol/diagram.ts"
import { disksOn } from "./attachments.ts"
import { pluralOf, type ObjectIndex } from "./object-index.ts"

const millicoresPerCore = 1000
const bytesPerGibibyte = 2 ** 30

const hasEnded = ({ status }: Pod): boolean => status.phase === "Succeeded" || status.phase === "Failed"

/** Undefined for a Pod that reserves nothing. */
export function requestedBy(pod: Pod): GraphObject["requested"] {
  const { cpu = 0, memory = 0 } = podRequests(pod)
  if (hasEnded(pod) || cpu + memory === 0 || !Number.isFinite(cpu + memory)) return undefined
  return { cpu: cpu / millicoresPerCore, memory: memory / bytesPerGibibyte }
}

/** Requests against allocatable resources for each node, as in `kubectl describe node`. */
export function allocationOf(index: ObjectIndex): ObjectGraph["allocation"] {
  const requested = new Map<string | undefined, { cpu: number; memory: number }>()
  for (const pod of index.pods) {
    if (hasEnded(pod)) continue
    const { cpu = 0, memory = 0 } = podRequests(pod)
    const sum = requested.get(pod.spec.nodeName) ?? { cpu: 0, memory: 0 }
    requested.set(pod.spec.nodeName, { cpu: sum.cpu + cpu, memory: sum.memory + memory })
  }
  const nodes = [...index.all].flatMap(([key, node]) => (pluralOf(key) === "nodes" ? [node as Served<INode>] : []))
  return Object.fromEntries(
    nodes.map(({ metadata: { name }, status }) => {
      const allocatable = amountsOf(status?.allocatable)
      const of = (resource: "cpu" | "memory", unit: number) => ({
        requested: (requested.get(name)?.[resource] ?? 0) / unit,
        allocatable: (allocatable[resource] ?? 0) / unit,
      })
      const disks = disksOn(index, name)
      const amounts = { cpu: of("cpu", millicoresPerCore), memory: of("memory", bytesPerGibibyte) }
      return [name, disks.length > 0 ? { ...amounts, disks } : amounts]
    }),
  )
}
