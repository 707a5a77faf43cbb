// The calls that workloads' manifests name, and the card that each leads to.
import { shownHost } from "../../../core/api/calls/calls.ts"
import type { CallKind, ServiceName } from "../../../core/api/calls/contract.ts"
import { isLoopback, knownService } from "../../../core/api/calls/service-names.ts"
import { callsVariable } from "../../../core/api/calls/stated-calls.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { fromMap, matches } from "../../../core/api/selectors.ts"
import { groupBy } from "../../../core/base/group.ts"
import { nearest } from "../../../core/base/spelling.ts"
import { callsOfPod, isDependency, placeOfCall, type ContainerCall } from "../../../teaching/diagnosis/facts/calls.ts"
import { isLive, isServing } from "../../../teaching/diagnosis/facts/pods.ts"
import type { MapCall } from "../../protocol/map.ts"
import { serviceKeyOf, type Workload } from "../calls/workloads.ts"
import type { System } from "./system.ts"

/** A call on the map, with what its diagnosis needs. */
export interface FoundCall extends MapCall {
  /** A Pod that makes it. Undefined while the workload has none that runs. */
  readonly client: Pod | undefined
  /** Undefined for a call that was only seen. */
  readonly stated?: ContainerCall
}

const hasStarted = ({ status }: Pod): boolean =>
  [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])].some(
    ({ state, lastState }) => state?.running ?? state?.terminated ?? lastState?.terminated,
  )

const createdAt = ({ metadata }: Pod): number => Date.parse(metadata.creationTimestamp ?? "")

/** The newest Pod that gets requests, or else the newest that has run a container. */
export function clientOf({ pods }: Workload): Pod | undefined {
  const started = pods
    .filter((pod) => isLive(pod) && pod.status.podIP && hasStarted(pod))
    .toSorted((a, b) => createdAt(b) - createdAt(a))
  return started.find(isServing) ?? started[0]
}

const statedText = ({ spec }: Pod): string =>
  JSON.stringify(
    [...(spec.initContainers ?? []), ...spec.containers].flatMap(({ env = [] }) =>
      env.filter(({ name }) => name === callsVariable).map(({ value }) => value),
    ),
  )

/** For a name without a Service: the workload that has lost its Service, or the Service that was probably meant. */
function meantBy(named: ServiceName, caller: Workload, { ctx, workloads, services }: System): string | undefined {
  const selector = fromMap(knownService(ctx.directory ?? [], named)?.selector ?? {})
  const neighbours = workloads.filter(({ object }) => object.metadata.namespace === named.namespace)
  const unserved =
    neighbours.find(({ template }) => selector.length > 0 && matches(selector, template.metadata.labels)) ??
    neighbours.find(({ object, services: own }) => object.metadata.name === named.name && own.length === 0)
  if (unserved) return unserved.key
  const others = services.filter((service) => !caller.services.includes(service)).map(({ metadata }) => metadata)
  const name = others.some((each) => each.name === named.name)
    ? named.name
    : nearest(
        named.name,
        others.map((each) => each.name),
      )
  const namesakes = others.filter((each) => each.name === name)
  const meant =
    namesakes.find(({ namespace }) => namespace === named.namespace) ??
    (namesakes.length === 1 ? namesakes[0] : undefined)
  if (meant) return serviceKeyOf(meant)
  // The name of a workload is often taken for that of its Service.
  const [own] = neighbours.find((each) => each !== caller && each.object.metadata.name === named.name)?.services ?? []
  return own && serviceKeyOf(own.metadata)
}

/** Whether another container answers a call to localhost. */
function isToSidecar({ targets: [{ host, port }] }: ContainerCall, caller: Workload, { ctx }: System): boolean {
  const pod = isLoopback(host) ? clientOf(caller) : undefined
  return pod !== undefined && ctx.runtime?.listeningPorts(pod, "TCP")?.includes(port) === true
}

function targetOf(call: ContainerCall, kind: CallKind, caller: Workload, system: System): string | undefined {
  if (kind === "outside" && !call.service) return undefined
  const named = call.service ?? { name: call.targets[0].host, namespace: caller.object.metadata.namespace ?? "" }
  const key = serviceKeyOf(named)
  if (system.index.all.has(key)) return key
  if (kind === "outside" || kind === "unused" || isToSidecar(call, caller, system)) return undefined
  const before = call.replaces && serviceKeyOf(call.replaces)
  return meantBy(named, caller, system) ?? (before && system.index.all.has(before) ? before : key)
}

/** Of a container's calls to one address, the arrow shows the first of these kinds. */
const precedence: readonly CallKind[] = ["needed", "start", "optional", "outside", "unused"]

/** A simulated program assumes nothing about the outside, and ignores the addresses that it has no use for. */
function kindOf(call: ContainerCall): CallKind {
  if (call.isByStandIn) return call.kind
  if (call.kind === "outside") return isDependency(call) && !call.targets[0].host.includes(".") ? "needed" : "outside"
  return call.kind !== "needed" || isDependency(call) ? call.kind : "unused"
}

function addressOf(call: ContainerCall): string {
  const [{ host, port }] = call.targets
  const shown = shownHost(call, host)
  return port === 0 || shown !== host ? shown : `${host}:${port}`
}

function callsOfWorkload(workload: Workload, system: System): readonly FoundCall[] {
  const { key: from, template } = workload
  const client = clientOf(workload)
  // An edit of the arrows shows at once, although the Pods get it only with the rollout.
  const pod = client && statedText(client) === statedText(template) ? client : template
  const calls = callsOfPod(pod, system.ctx)
    .filter((call) => call.statedAs !== undefined || kindOf(call) !== "unused")
    .toSorted((a, b) => precedence.indexOf(a.kind) - precedence.indexOf(b.kind))
  return [...groupBy(calls, (call) => `${from} ${call.container} ${addressOf(call)}`)].flatMap(([id, alike]) => {
    const [stated] = alike
    if (!stated) return []
    const { container, address } = stated
    const kind = kindOf(stated)
    // An address that a Secret hides can only be named by its variable.
    const isHidden = shownHost(stated, address.host) !== address.host
    const source = {
      address: addressOf(stated),
      container: isHidden && address.origin.type !== "variable" ? undefined : container,
      ...placeOfCall(stated, pod, system.ctx, workload.object),
      entries: [...new Set(alike.flatMap(({ statedAs }) => statedAs ?? (isHidden ? address.origin.name : [])))],
      isAdded: address.origin.name === callsVariable,
    }
    return { id, from, to: targetOf(stated, kind, workload, system), kind, source, client, stated }
  })
}

const bulkSourceOf = ({ stated }: FoundCall): string =>
  (stated?.address.origin.isBulk && !stated.statedAs && stated.address.origin.source?.key) || ""

export function manifestCalls(system: System): readonly FoundCall[] {
  const calls = system.workloads.flatMap((workload) => callsOfWorkload(workload, system))
  const bySource = groupBy(calls, bulkSourceOf)
  const isDoubtful = (call: FoundCall): boolean =>
    bulkSourceOf(call) !== "" && (bySource.get(bulkSourceOf(call)) ?? []).some(({ from }) => from !== call.from)
  return calls.map((call) => (isDoubtful(call) ? { ...call, isDoubtful: true } : call))
}
