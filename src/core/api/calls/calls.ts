// Decides which of a container's addresses it calls, and what a failure of each call means.
import { groupBy } from "../../base/group.ts"
import { derivedInContext } from "../../base/memo.ts"
import type { Address, Call, Caller, CallKind, Origin, Protocol, ServiceName, StatedCall } from "./contract.ts"
import { settingOf, type Directory, type KnownService } from "./directory.ts"
import { isStorePort, isTelemetryPort } from "./protocols.ts"
import { isLoopback, knownService, resemblesCluster, serviceNamedBy, servicesSelecting } from "./service-names.ts"
import { namesStore, namesTelemetry, namesWaiting } from "./setting-names.ts"
import { callsVariable } from "./stated-calls.ts"

/** An address, with what the cluster adds to it. */
interface Placed {
  readonly address: Address
  readonly named: ServiceName | undefined
  readonly service: KnownService | undefined
  readonly port: number
  readonly protocol: Protocol
}

interface Context {
  readonly caller: Caller
  readonly directory: Directory
  readonly ownServices: readonly KnownService[]
}

const statedOrigin: Origin = { type: "variable", name: callsVariable, field: `env[${callsVariable}].value` }

/** A container's calls, with at most one of each kind to a port of a Service. */
export const callsIn = derivedInContext((directory: Directory, caller: Caller): readonly Call[] => {
  const context = { caller, directory, ownServices: servicesSelecting(directory)(caller) }
  const found = caller.addresses.map((address) => place(address, context))
  const calls = found.flatMap((placed) => {
    const stated = caller.stated.filter((each) => isAbout(each, placed, context))
    return stated.length > 0 ? stated.map((each) => statedCall(placed, each)) : assumedCall(placed, context)
  })
  const hidden = caller.stated.flatMap((stated) => {
    if (!stated.address || found.some((placed) => isAbout(stated, placed, context))) return []
    const address = { ...stated.address, setting: stated.name, origin: statedOrigin }
    return statedCall(place(address, context), stated)
  })
  return merged([...calls, ...hidden])
})

/** For an address without a port. A headless Service rewrites no port, so its clients use that of the Pods. */
function usualPortOf({ ports, clusterIP }: KnownService): number {
  const tcpFirst = ports.toSorted((a, b) => Number(a.isUdp ?? false) - Number(b.isUdp ?? false))
  const numbers = tcpFirst.map(({ port, targetPort }) => (clusterIP === "None" ? targetPort || port : port))
  return numbers.find(isStorePort) ?? numbers[0] ?? 0
}

function place(address: Address, { caller, directory }: Context): Placed {
  const named = serviceNamedBy(address.host, caller.namespace, directory)
  const service = knownService(directory, named)
  const port = address.port ?? (service ? usualPortOf(service) : 80)
  const targetPort = service?.ports.find((each) => each.port === port)?.targetPort ?? port
  const isStore = port === 0 || isStorePort(port) || isStorePort(targetPort) || namesStore(address.setting)
  return { address, named, service, port, protocol: address.protocol ?? (isStore ? "connection" : "http") }
}

const isSameService = (a: ServiceName | undefined, b: ServiceName | undefined): boolean =>
  a !== undefined && a.name === b?.name && a.namespace === b.namespace

function isAbout(
  { name, address: stated }: StatedCall,
  { address, named, port }: Placed,
  { caller, directory }: Context,
): boolean {
  if (!stated) return address.origin.type === "variable" && address.origin.name === name
  const isSameHost =
    stated.host === address.host ||
    stated.host === named?.name ||
    isSameService(named, serviceNamedBy(stated.host, caller.namespace, directory))
  return isSameHost && (stated.port ?? port) === port
}

function callOf({ address, named, port, protocol }: Placed, kind: CallKind): Call {
  const path = protocol === "connection" ? "" : (address.path ?? "/")
  return { kind, targets: [{ host: address.host, port }], protocol, path, address, ...(named && { service: named }) }
}

/** A protocol or a path in ORRERY_CALLS replaces the assumed one. */
function statedCall(
  placed: Placed,
  { name, address: { protocol = placed.protocol, path } = { host: "" }, kind }: StatedCall,
): Call {
  const address = { ...placed.address, ...(path !== undefined && { path }) }
  return { ...callOf({ ...placed, address, protocol }, kind), statedAs: name }
}

function assumedCall(placed: Placed, context: Context): Call | [] {
  const { address, named, service } = placed
  const { caller, directory, ownServices } = context
  if (service && ownServices.includes(service)) return []
  if (!service && named?.name === caller.workload) return address.isWord ? [] : callOf(placed, "unused")
  const isInside = service
    ? leadsInside(service, directory)
    : !address.isWord && resemblesCluster(address, caller.namespace, directory)
  if (isInside) return callOf(placed, kindInside(placed, context))
  const replaces = service ? undefined : replacedService(address, context)
  if (replaces) return { ...callOf(placed, kindInside(placed, context)), replaces }
  if (address.isWord && !service) return []
  return callOf(placed, isLoopback(address.host) ? "unused" : "outside")
}

/** A Service without a selector usually leads out of the cluster. If a workload has its name, the selector was forgotten. */
function leadsInside({ selector, externalName, namespace, name }: KnownService, directory: Directory): boolean {
  if (externalName) return resemblesCluster({ host: externalName }, namespace, directory)
  return (
    selector !== undefined ||
    directory.some((entry) => entry.type === "workload" && isSameService(entry, { namespace, name }))
  )
}

/** The Service that an earlier version of the container had in this setting, before any version had this host. */
function replacedService(address: Address, { caller, directory, ownServices }: Context): ServiceName | undefined {
  const { namespace, workload, container, addresses } = caller
  const setting = settingOf(address)
  const versions = directory.flatMap((entry) =>
    entry.type === "hosts" && entry.container === container && isSameService(entry, { namespace, name: workload })
      ? [Object.hasOwn(entry.hosts, setting) ? (entry.hosts[setting] ?? []) : []]
      : [],
  )
  const first = versions.findIndex((hosts) => hosts.includes(address.host))
  const earlier = (first < 0 ? versions : versions.slice(0, first)).flat()
  const replaced = earlier.findLast((host) => {
    const service = knownService(directory, serviceNamedBy(host, namespace, directory))
    const isStillGiven = addresses.some((each) => each.host === host && settingOf(each) === setting)
    return service?.selector !== undefined && !ownServices.includes(service) && !isStillGiven
  })
  return replaced === undefined ? undefined : serviceNamedBy(replaced, namespace, directory)
}

function isTelemetry({ address, named, port, protocol }: Placed, { workload }: Caller): boolean {
  if (protocol === "connection" && address.origin.type !== "file") return isTelemetryPort(port)
  // A word that both names have, such as the name of their Helm release, says nothing about either.
  const ownWords = named?.name.split("-").filter((word) => !workload.split("-").includes(word)) ?? []
  return namesTelemetry(address.setting) || namesTelemetry(ownWords.join("-")) || isTelemetryPort(port)
}

function kindInside(placed: Placed, { caller, ownServices }: Context): CallKind {
  const { address, service, port, protocol } = placed
  const { origin, setting } = address
  const servicePorts = service?.ports.filter((each) => each.port === port) ?? []
  // A datagram gets no answer, so its sender notices nothing.
  if (servicePorts.length > 0 && servicePorts.every(({ isUdp }) => isUdp)) return "unused"
  const isStore = ownServices.some(({ ports }) => ports.some((each) => isStorePort(each.port)))
  if (isStore && origin.isBulk && (origin.type === "variable" || protocol !== "connection")) return "unused"
  if (caller.role !== "init") return isTelemetry(placed, caller) ? "optional" : "needed"
  // An init container often gets all the variables of its main container. If it waited for each of them, two workloads
  // that call each other would never start.
  const waits =
    origin.type === "command" ||
    address.isInCommand ||
    namesWaiting(setting) ||
    (protocol === "connection" && origin.type !== "file")
  return waits ? "start" : "unused"
}

const strength: readonly CallKind[] = ["unused", "outside", "optional", "needed"]

const hasPort = ({ address }: Call): boolean => address.port !== undefined

/** Joins the members of one list, such as "kafka-0,kafka-1", into alternatives. Then drops the calls that repeat another. */
function merged(calls: readonly Call[]): readonly Call[] {
  const lists = groupBy(calls, ({ kind, address, targets: [{ host, port }] }) =>
    [kind, address.origin.field, address.setting, host.replaceAll(/\d+/g, ""), port].join(" "),
  )
  const joined = [...lists.values()].map((members): Call => {
    const targets = new Map(members.map(({ targets: [target] }) => [target.host, target]))
    return { ...(members[0] as Call), targets: [...targets.values()] as [Call["targets"][0]] }
  })
  const hostOf = ({ service, targets: [{ host }] }: Call): string =>
    service ? `${service.name}.${service.namespace}` : host
  const repeats = (call: Call, other: Call): boolean => {
    if (other === call || hostOf(other) !== hostOf(call) || (call.kind === "start") !== (other.kind === "start"))
      return false
    if (!call.statedAs !== !other.statedAs && other.targets[0].port === call.targets[0].port) return !call.statedAs
    if (hasPort(call) !== hasPort(other)) return hasPort(other)
    const advantage =
      strength.indexOf(other.kind) - strength.indexOf(call.kind) || joined.indexOf(call) - joined.indexOf(other)
    return other.targets[0].port === call.targets[0].port && advantage > 0
  }
  return joined.filter((call) => !joined.some((other) => repeats(call, other)))
}

/** The host of a call for a log or a notice. What a Secret has is shown only if it is a name in the cluster. */
export const shownHost = ({ kind, address: { origin } }: Call, host: string): string =>
  (kind === "outside" || kind === "unused") && origin.source?.kind === "Secret" ? `the address in ${origin.name}` : host
