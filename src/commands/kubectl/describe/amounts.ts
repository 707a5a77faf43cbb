import { isSidecar, type Container, type Pod } from "../../../core/api/kinds/core/pod/types.ts"
import {
  addQuantity,
  compareQuantity,
  formatQuantity,
  parseQuantity,
  quantityOf,
  type Quantity,
} from "../../../core/base/quantity.ts"

/** Quantities by resource name, such as "cpu" or "memory". */
export type Amounts = ReadonlyMap<string, Quantity>

const zero = quantityOf(0)

/**
 * A Pod's total requests or limits: the larger of what it needs while running and while starting. While running,
 * regular containers and sidecars add up. While starting, init containers run one at a time, each with the sidecars
 * before it. Pod-level resources replace the total, and overhead is added. Upstream: the `resource` package of
 * k8s.io/component-helpers.
 */
export function podAmounts({ spec }: Pod, what: "requests" | "limits"): Amounts {
  let sidecars: Amounts = new Map()
  let starting: Amounts = new Map()
  for (const container of spec.initContainers ?? []) {
    const own = listOf(container.resources?.[what])
    if (isSidecar(container)) sidecars = sum(sidecars, own)
    starting = maxAmounts(starting, isSidecar(container) ? sidecars : sum(own, sidecars))
  }
  const running = (spec.containers ?? []).reduce(
    (all, container: Container) => sum(all, listOf(container.resources?.[what])),
    sidecars,
  )
  const containers = maxAmounts(running, starting)
  const whole = new Map([...containers, ...listOf(spec.resources?.[what])])
  const overhead = listOf(spec.overhead)
  return what === "requests"
    ? sum(whole, overhead)
    : new Map([...whole].map(([name, amount]) => [name, addQuantity(amount, overhead.get(name) ?? zero)]))
}

export function sum(a: Amounts, b: Amounts): Amounts {
  const all = new Map(a)
  for (const [name, amount] of b) all.set(name, all.has(name) ? addQuantity(all.get(name) ?? zero, amount) : amount)
  return all
}

function maxAmounts(a: Amounts, b: Amounts): Amounts {
  const all = new Map(a)
  for (const [name, amount] of b)
    if (!all.has(name) || compareQuantity(amount, all.get(name) ?? zero) > 0) all.set(name, amount)
  return all
}

export const listOf = (list: Readonly<Record<string, string | number>> | undefined): Amounts =>
  new Map(
    Object.entries(list ?? {}).flatMap(([name, text]): [string, Quantity][] => {
      const amount = parseQuantity(text)
      return amount ? [[name, amount]] : []
    }),
  )

export const amountText = (amounts: Amounts, name: string): string => formatQuantity(amounts.get(name) ?? zero)

/** Formats an amount with its share of the node's allocatable resources, as in "100m (2%)". */
export function shareText(amounts: Amounts, name: string, allocatable: Amounts): string {
  const [part, all] = [amounts.get(name)?.nanos ?? 0n, allocatable.get(name)?.nanos ?? 0n]
  return `${amountText(amounts, name)} (${all === 0n ? 0 : (part * 100n) / all}%)`
}
