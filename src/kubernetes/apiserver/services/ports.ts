import { invalid, internalFieldError, type FieldError } from "../../../core/api/field-error.ts"
import type { ServiceSpec } from "../../../core/api/kinds/core/service/service.ts"
import type { Flow } from "../../../core/sim/flows.ts"
import { chooseFree, nodePorts, portOffset } from "./ranges.ts"

/** The state of one node port allocation. */
export interface PortAllocator {
  readonly taken: ReadonlySet<number>
  /** The ports allocated for this Service. */
  readonly claimed: Set<number>
  readonly dryRun: boolean
  /** Defaults to the standard node port range. */
  readonly range?: typeof nodePorts
}

const hasNodePorts = ({ type }: ServiceSpec | Record<string, never>): boolean =>
  type === "NodePort" || type === "LoadBalancer"
const needsHealthCheck = ({ type, externalTrafficPolicy }: ServiceSpec): boolean =>
  type === "LoadBalancer" && externalTrafficPolicy === "Local"
/**
 * Whether node ports are allocated automatically. A LoadBalancer Service with `allocateLoadBalancerNodePorts: false`
 * gets only the node ports that it specifies.
 */
const allocatesAutomatically = ({ type, allocateLoadBalancerNodePorts: allocate }: ServiceSpec): boolean =>
  type === "NodePort" || (type === "LoadBalancer" && allocate !== false)

/** Whether a Service lacks a node port that it needs, or specifies one that it does not hold. */
export function needsPorts(spec: ServiceSpec, old: ServiceSpec | undefined, had: readonly number[]): boolean {
  if (!hasNodePorts(spec)) return false
  if (needsHealthCheck(spec) && !(old && needsHealthCheck(old))) return true
  return (spec.ports ?? []).some(({ nodePort }) => (nodePort ? !had.includes(nodePort) : allocatesAutomatically(spec)))
}

/**
 * Assigns node ports in place: the requested ones, or else random ones. One port with several protocols gets one node
 * port. `had` lists the node ports that the Service already holds. Upstream: the service registry's initNodePorts,
 * updateNodePorts and healthCheckNodePort.
 */
export function* assignPorts(
  spec: ServiceSpec,
  old: ServiceSpec | undefined,
  had: readonly number[],
  allocator: PortAllocator,
): Flow<never, FieldError[]> {
  if (!hasNodePorts(spec)) return []
  const errors = yield* old && hasNodePorts(old) ? assignMore(spec, had, allocator) : assignAll(spec, allocator)
  if (errors.length > 0 || !needsHealthCheck(spec) || (old && needsHealthCheck(old))) return errors
  const requested = spec.healthCheckNodePort ?? 0
  const port = yield* allocatePort(requested, allocator)
  if (typeof port === "string")
    return [
      requested > 0
        ? invalid("spec.healthCheckNodePort", requested, port)
        : internalFieldError("spec.healthCheckNodePort", `failed to allocate a HealthCheck NodePort: ${port}`),
    ]
  spec.healthCheckNodePort = port
  return []
}

function* assignAll(spec: ServiceSpec, allocator: PortAllocator): Flow<never, FieldError[]> {
  const known = new Map<number, number>()
  for (const [i, each] of (spec.ports ?? []).entries()) {
    if (!each.nodePort && !allocatesAutomatically(spec)) continue
    const same = known.get(each.port)
    if (same !== undefined && (!each.nodePort || each.nodePort === same)) {
      each.nodePort = same
      continue
    }
    const requested =
      same === undefined
        ? (spec.ports?.find(({ port, nodePort }) => port === each.port && nodePort)?.nodePort ?? 0)
        : (each.nodePort ?? 0)
    const port = yield* allocatePort(requested, allocator)
    if (typeof port === "string") return [invalid(`spec.ports[${i}].nodePort`, requested, port)]
    each.nodePort = port
    if (same === undefined) known.set(each.port, port)
  }
  return []
}

function* assignMore(spec: ServiceSpec, had: readonly number[], allocator: PortAllocator): Flow<never, FieldError[]> {
  for (const [i, each] of (spec.ports ?? []).entries()) {
    if (!each.nodePort && !allocatesAutomatically(spec)) continue
    if (each.nodePort && (had.includes(each.nodePort) || allocator.claimed.has(each.nodePort))) continue
    const port = yield* allocatePort(each.nodePort ?? 0, allocator)
    if (typeof port === "string")
      return [
        each.nodePort
          ? invalid(`spec.ports[${i}].nodePort`, each.nodePort, port)
          : internalFieldError(`spec.ports[${i}].nodePort`, `failed to allocate a nodePort: ${port}`),
      ]
    each.nodePort = port
  }
  return []
}

/** Allocates the given port, or any port for 0. Returns upstream's error message on failure. */
function* allocatePort(
  requested: number,
  { taken, claimed, dryRun, range = nodePorts }: PortAllocator,
): Flow<never, number | string> {
  const { base, size } = range
  const isFree = (port: number): boolean => !taken.has(port) && !claimed.has(port)
  if (requested > 0) {
    if (requested < base || requested >= base + size)
      return `provided port is not in the valid range. The range of valid ports is ${base}-${base + size - 1}`
    if (!isFree(requested)) return "provided port is already allocated"
    claimed.add(requested)
    return requested
  }
  // A dry run allocates nothing and returns a port outside the range.
  const offset = portOffset(size)
  const index = dryRun
    ? size + 1 + claimed.size
    : chooseFree(size, offset, (yield { type: "draw", purpose: "node port", below: size - offset }) as number, (i) =>
        isFree(base + i),
      )
  if (index === undefined) return "range is full"
  claimed.add(base + index)
  return base + index
}
