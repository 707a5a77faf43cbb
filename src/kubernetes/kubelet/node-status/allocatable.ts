// Node Allocatable. https://kubernetes.io/docs/tasks/administer-cluster/reserve-compute-resources/
import {
  addQuantity,
  formatQuantity,
  negateQuantity,
  parseQuantity,
  quantityOf,
  wholeValue,
} from "../../../core/base/quantity.ts"
import { hardThresholdsOf, type EvictionSettings } from "../eviction/thresholds.ts"

export type Reservation = Readonly<Record<string, string>>

const evictionSignals: Readonly<Record<string, string>> = {
  memory: "memory.available",
  "ephemeral-storage": "nodefs.available",
}

/**
 * A resource's capacity less `kubeReserved`, `systemReserved` and its hard eviction threshold. Unlike on a real
 * node, the default thresholds count only beside a reservation or a configured hard threshold.
 */
export function allocatableOf(
  resource: string,
  capacity: string,
  reserved: readonly Reservation[] = [],
  eviction: EvictionSettings = {},
): string {
  if (reserved.length === 0 && !eviction.evictionHard) return capacity
  const threshold = hardThresholdsOf(eviction)[evictionSignals[resource] ?? ""]
  // "100%" turns a threshold off.
  const margin =
    threshold === "100%"
      ? undefined
      : threshold?.endsWith("%")
        ? Math.ceil((wholeValue(capacity) * Number.parseFloat(threshold)) / 100)
        : threshold
  const parts = [...reserved.map((each) => each[resource]), margin].flatMap((each) =>
    each === undefined ? [] : (parseQuantity(each) ?? []),
  )
  const whole = parseQuantity(capacity)
  if (!whole || parts.length === 0) return capacity
  const rest = parts.map(negateQuantity).reduce(addQuantity, whole)
  return formatQuantity(rest.nanos < 0n ? quantityOf(0) : rest)
}
