import { milliValue, wholeValue } from "../../base/quantity.ts"
import { isSidecar, type Container, type ContainerStatus, type Pod } from "../kinds/core/pod/types.ts"
import { isHugePages, type ResourceList } from "./resources.ts"

/** Amounts by resource: CPU in millicores, everything else in whole units. */
export type Amounts = Readonly<Record<string, number>>

/** Parses quantities as the scheduler does, rounding up. */
export function amountsOf(list: ResourceList = {}): Amounts {
  const amounts: Record<string, number> = {}
  for (const name in list) amounts[name] = amountOf(name, list[name] as string | number)
  return amounts
}

const amountOf = (name: string, amount: string | number): number =>
  name === "cpu" ? milliValue(amount) : wholeValue(amount)

export interface RequestOptions {
  /** The amounts to assume for requests that a container does not set. */
  readonly assumed?: Amounts
  /** Whether Pod-level requests count. Defaults to true. */
  readonly podLevel?: boolean
  /** Whether allocated resources count too, as they do for scheduled Pods during a resize. */
  readonly allocated?: boolean
}

/**
 * A Pod's effective requests. For each resource, that is the Pod-level request if there is one, and otherwise the
 * larger of the containers' sum and the peak during initialization. The Pod's overhead is added in both cases.
 * Upstream: component-helpers' resource.PodRequests.
 */
export function podRequests(
  { spec, status }: Pod,
  { assumed = {}, podLevel = true, allocated = false }: RequestOptions = {},
): Amounts {
  const infeasible = allocated && isResizeInfeasible(status)
  const statuses = allocated ? [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])] : []
  // `assumed` applies only to resources without a Pod-level request.
  const missing = Object.fromEntries(
    Object.entries(assumed).filter(([name]) => !podLevel || spec.resources?.requests?.[name] === undefined),
  )
  const of = (container: Container): Amounts => {
    const own = statuses.find(({ name }) => name === container.name)
    return { ...missing, ...(own ? resized(container, own, infeasible) : amountsOf(container.resources?.requests)) }
  }
  const sum = containersTotal(spec.containers ?? [], spec.initContainers ?? [], of)
  if (podLevel)
    for (const [name, amount] of Object.entries(spec.resources?.requests ?? {}))
      if (isPodLevel(name)) sum[name] = amountOf(name, amount)
  return spec.overhead ? plus(sum, amountsOf(spec.overhead)) : sum
}

function containersTotal(
  containers: readonly Container[],
  initContainers: readonly Container[],
  of: (container: Container) => Amounts,
): Record<string, number> {
  const sum: Record<string, number> = {}
  for (const container of containers) add(sum, of(container))
  const sidecars: Record<string, number> = {}
  const peak: Record<string, number> = {}
  for (const container of initContainers) {
    const own = of(container)
    if (isSidecar(container)) {
      add(sum, own)
      add(sidecars, own)
      raise(peak, sidecars)
    } else raise(peak, plus(own, sidecars))
  }
  raise(sum, peak)
  return sum
}

const isPodLevel = (name: string): boolean => name === "cpu" || name === "memory" || isHugePages(name)

function isResizeInfeasible(status: Pod["status"]): boolean {
  return status?.conditions?.some(({ type, reason }) => type === "PodResizePending" && reason === "Infeasible") ?? false
}

/**
 * During a resize, the maximum of a container's desired, actual and allocated requests. An infeasible desired amount is
 * ignored.
 */
function resized(
  container: Container,
  { resources, allocatedResources }: ContainerStatus,
  infeasible: boolean,
): Amounts {
  const desired = amountsOf(container.resources?.requests)
  if (!resources && !allocatedResources) return desired
  const most: Record<string, number> = infeasible ? {} : { ...desired }
  raise(most, amountsOf(resources?.requests))
  raise(most, amountsOf(allocatedResources))
  return most
}

function add(sum: Record<string, number>, more: Amounts): void {
  for (const name in more) sum[name] = (sum[name] ?? 0) + (more[name] as number)
}

function raise(to: Record<string, number>, other: Amounts): void {
  for (const name in other) to[name] = Math.max(to[name] ?? 0, other[name] as number)
}

export function plus(a: Amounts, b: Amounts): Record<string, number> {
  const sum = { ...a }
  add(sum, b)
  return sum
}

/** Subtracts `b` from `a`. Resources that reach zero are omitted. */
export function minus(a: Amounts, b: Amounts): Record<string, number> {
  const rest: Record<string, number> = { ...a }
  for (const name in b) {
    rest[name] = (rest[name] ?? 0) - (b[name] as number)
    if (rest[name] === 0) delete rest[name]
  }
  return rest
}
