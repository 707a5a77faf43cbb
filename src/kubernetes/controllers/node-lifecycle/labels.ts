import { readOf, type Plan } from "../runtime/contract.ts"
import type { Node } from "./health.ts"

/** The deprecated beta labels that the controller keeps equal to their stable counterparts. */
const oldNames: Readonly<Record<string, string>> = {
  "kubernetes.io/os": "beta.kubernetes.io/os",
  "kubernetes.io/arch": "beta.kubernetes.io/arch",
}

/** Updates a Node's beta labels to match the stable ones. Returns undefined if they already do. */
export function reconcileLabels(node: Node): Plan | undefined {
  const { name, labels = {} } = node.metadata
  const desired = Object.entries(oldNames).flatMap(([present, old]) =>
    labels[present] === undefined || labels[present] === labels[old] ? [] : [[old, labels[present]] as const],
  )
  if (desired.length === 0) return undefined
  const because = { say: "node-lifecycle/labels", about: { name }, read: [readOf(node)] }
  return {
    type: "write",
    writes: [
      {
        method: "PATCH",
        path: `/api/v1/nodes/${name}`,
        body: { metadata: { labels: Object.fromEntries(desired) } },
        sees: { source: "nodes", key: name },
      },
    ],
    because,
  }
}
