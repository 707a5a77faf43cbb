import { addQuantity, formatQuantity, parseQuantity, quantityOf, type Quantity } from "../../base/quantity.ts"
import { defineKind, type ColumnOptions } from "../kind.ts"
import type { ApiObject } from "../meta.ts"
import type { ResourceList } from "../rules/resources.ts"
import { nameColumn } from "./columns.ts"

// The kinds of metrics.k8s.io. They are read-only and never stored.

/** Resource usage at a timestamp, averaged over the preceding window. */
interface Measured extends ApiObject {
  readonly timestamp: string
  /** In Go's duration format: "15s". */
  readonly window: string
}

export interface PodMetrics extends Measured {
  readonly containers: readonly { readonly name: string; readonly usage: ResourceList }[]
}

export interface NodeMetrics extends Measured {
  readonly usage: ResourceList
}

/** The usage of one resource, summed over all containers. */
export const usedOf = (metrics: PodMetrics | NodeMetrics, resource: string): Quantity =>
  ("usage" in metrics ? [metrics] : metrics.containers).reduce(
    (sum, { usage }) => addQuantity(sum, parseQuantity(usage[resource] ?? 0) ?? quantityOf(0)),
    quantityOf(0, resource === "memory" ? "BinarySI" : "DecimalSI"),
  )

const columns: readonly ColumnOptions<PodMetrics | NodeMetrics>[] = [
  nameColumn,
  ...["cpu", "memory"].map((name): ColumnOptions<PodMetrics | NodeMetrics> => ({
    name,
    format: "quantity",
    of: (metrics) => formatQuantity(usedOf(metrics, name)),
  })),
  { name: "Window", format: "duration", of: ({ window }) => window },
]

const common = {
  group: "metrics.k8s.io",
  version: "v1beta1",
  singular: "",
  verbs: ["get", "list"],
  schema: "",
  columns,
} as const

export const podMetrics = defineKind<PodMetrics>({ ...common, kind: "PodMetrics", plural: "pods" })
export const nodeMetrics = defineKind<NodeMetrics>({
  ...common,
  kind: "NodeMetrics",
  plural: "nodes",
  namespaced: false,
})
