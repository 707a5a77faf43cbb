import { milliValue, wholeValue } from "../../core/base/quantity.ts"
import type { NodeSize, Topology } from "./topology.ts"

const tiers = [
  { nodesAbove: 2_000, cpu: "96", memory: "384Gi" },
  { nodesAbove: 500, cpu: "64", memory: "256Gi" },
  { nodesAbove: 100, cpu: "16", memory: "64Gi" },
] as const

/** A large cluster gets larger control plane machines, as a real one does. Its API server could not keep up otherwise. */
export function controlPlaneSize({ nodes, nodeSize }: Pick<Topology, "nodes" | "nodeSize">): NodeSize {
  const tier = tiers.find(({ nodesAbove }) => nodes > nodesAbove)
  if (!tier) return nodeSize
  return {
    ...nodeSize,
    cpu: milliValue(tier.cpu) > milliValue(nodeSize.cpu) ? tier.cpu : nodeSize.cpu,
    memory: wholeValue(tier.memory) > wholeValue(nodeSize.memory) ? tier.memory : nodeSize.memory,
  }
}
