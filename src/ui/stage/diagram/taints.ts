import type { NodeView } from "../../../worker/protocol/protocol.ts"

/** As kubectl writes a taint: "node.kubernetes.io/unreachable:NoExecute". */
export const taintText = ({ key, value, effect }: NodeView["taints"][number]): string =>
  `${key}${value ? `=${value}` : ""}:${effect}`

/** Without the prefix of Kubernetes' own node taints: "unreachable:NoExecute". */
export const shortTaintText = (taint: NodeView["taints"][number]): string =>
  taintText(taint).replace(/^node\.(cloudprovider\.)?kubernetes\.io\//, "")
