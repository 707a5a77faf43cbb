import type { ApiObject } from "../../../core/api/meta.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { EventDraft } from "../../client/event-correlation.ts"
import type { Write } from "../runtime/contract.ts"

export type Taint = { readonly key: string; readonly value?: string; readonly effect: string }

export interface Node extends ApiObject {
  readonly spec?: { readonly providerID?: string; readonly podCIDR?: string; readonly taints?: readonly Taint[] }
  readonly status?: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] }
}

/** A kubelet with `--cloud-provider=external` registers with this taint. */
export const uninitializedTaint: Taint = {
  key: "node.cloudprovider.kubernetes.io/uninitialized",
  value: "true",
  effect: "NoSchedule",
}
export const shutdownTaint: Taint = { key: "node.cloudprovider.kubernetes.io/shutdown", effect: "NoSchedule" }
/** The cluster autoscaler is about to remove the node. */
export const toBeDeletedKey = "ToBeDeletedByClusterAutoscaler"

export const taintsOf = (node: Node): readonly Taint[] => node.spec?.taints ?? []
export const hasTaint = (node: Node, key: string): boolean => taintsOf(node).some((taint) => taint.key === key)
export const taintsWithout = (node: Node, key: string): readonly Taint[] =>
  taintsOf(node).filter((taint) => taint.key !== key)

export const conditionStatus = (node: Node, type: string): string | undefined =>
  node.status?.conditions?.find((condition) => condition.type === type)?.status

/** Taints are replaced as a whole, so the patch fails if the Node has changed since it was read. */
export const patchNode = ({ metadata }: Node, spec: JsonObject, labels?: JsonObject): Write => ({
  method: "PATCH",
  path: `/api/v1/nodes/${metadata.name}`,
  body: { metadata: { resourceVersion: metadata.resourceVersion ?? "", ...(labels ? { labels } : {}) }, spec },
  sees: { source: "nodes", key: metadata.name },
})

export const nodeEvent = (
  { metadata }: Node,
  type: EventDraft["type"],
  reason: string,
  message: string,
): EventDraft => ({
  involved: { apiVersion: "v1", kind: "Node", name: metadata.name, uid: metadata.uid ?? "" },
  type,
  reason,
  message,
})
