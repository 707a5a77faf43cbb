import { parseAddress } from "../../../core/base/cidr.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import { groupBy } from "../../../core/base/group.ts"
import { cacheHash } from "../../../core/base/hash.ts"
import { incrementalGroups } from "../../../core/base/incremental.ts"
import { derived, derivedInContext } from "../../../core/base/memo.ts"
import { byText } from "../../../core/api/go-json.ts"
import type { Endpoints } from "../../../core/api/kinds/core/endpoints.ts"
import { isReady, type Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Service } from "../../../core/api/kinds/core/service/service.ts"
import {
  addressesOf,
  hasEndpoint,
  hostnameFor,
  isHeadless,
  targetOf,
  targetRefOf,
  type ServicePort,
} from "./service-pods.ts"

export type Subset = NonNullable<Endpoints["subsets"]>[number]
export type Address = NonNullable<Subset["addresses"]>[number]
type Port = NonNullable<Subset["ports"]>[number]

/** The maximum number of addresses in an Endpoints object. */
const capacity = 1_000

/**
 * The subsets of a Service's Endpoints, grouping addresses that have the same ports. Upstream orders subsets and ports
 * by a hash; here they follow Pod order, then the Service's port order.
 */
export function subsetsOf(service: Service, pods: readonly Pod[]): readonly Subset[] {
  const byPort = groupBy(listsOf(service)(pods), ({ label }) => portKey(label))
  const subsets: (Members & { readonly ports: Port[] })[] = []
  for (const key of portKeysInOrder(service, pods, byPort.size)) {
    const ofPort = byPort.get(key) ?? []
    // Freeze the list here. Its addresses are already frozen, so the deep freeze of the API request can then skip it.
    const addresses = (ready: boolean): readonly Address[] =>
      Object.freeze(ofPort.find(({ label }) => label.ready === ready)?.items ?? [])
    const members: Members = { ready: addresses(true), notReady: addresses(false) }
    const port = ofPort[0]?.label.port
    const ports = port ? [port] : []
    const same = subsets.find(
      ({ ready, notReady }) => areSame(ready, members.ready) && areSame(notReady, members.notReady),
    )
    if (same) same.ports.push(...ports)
    else subsets.push({ ...members, ports })
  }
  return subsets.map(({ ready, notReady, ports }) => ({
    ...listIn("addresses", ready),
    ...listIn("notReadyAddresses", notReady),
    ...listIn("ports", ports),
  }))
}

interface Members {
  readonly ready: readonly Address[]
  readonly notReady: readonly Address[]
}

/** Identifies the list of ready or not-ready addresses for one port. */
interface ListLabel {
  readonly port: Port | undefined
  readonly ready: boolean
}

const portKey = ({ port }: ListLabel): string => JSON.stringify(port ?? null)

const portKeysOf = derivedInContext((service: Service, pod: Pod) =>
  entriesOf(service, pod).map(([label]) => portKey(label)),
)

/**
 * The keys of the ports, in order of first appearance among the Pods. The search stops once all `count` are found,
 * usually at the first Pod.
 */
function portKeysInOrder(service: Service, pods: readonly Pod[], count: number): ReadonlySet<string> {
  const keys = new Set<string>()
  for (const pod of pods) {
    if (keys.size === count) break
    for (const key of portKeysOf(service)(pod)) keys.add(key)
  }
  return keys
}

/**
 * Groups a Service's Pod addresses by port and readiness. Each address is computed once per version of its Pod, so
 * successive Endpoints share the unchanged ones.
 */
const listsOf = derived((service: Service) => incrementalGroups((pod: Pod) => entriesOf(service, pod), byAddress))

function entriesOf(service: Service, pod: Pod): readonly (readonly [ListLabel, Address])[] {
  const publishesAll = service.spec?.publishNotReadyAddresses === true
  const address = hasEndpoint(pod, publishesAll) ? addressFor(service, pod) : undefined
  if (!address) return []
  cacheHash(deepFreeze(address))
  const ready = publishesAll || isReady(pod)
  return portsFor(service, pod).map((port) => [{ port, ready }, address])
}

const numberOf = derived(({ ip }: Address): bigint => parseAddress(ip)?.value ?? 0n)

/** Sorts by IP address, then by Pod name, because Pods on the host network share an address. */
const byAddress = (a: Address, b: Address): number =>
  Number(numberOf(a) - numberOf(b)) || byText(a.targetRef?.name ?? "", b.targetRef?.name ?? "")

const areSame = (a: readonly Address[], b: readonly Address[]): boolean =>
  a.length === b.length && a.every((address, i) => address === b[i])

const listIn = <T>(name: string, list: readonly T[]): Record<string, readonly T[]> =>
  list.length > 0 ? { [name]: list } : {}

/** A Pod's address in the Service's primary IP family; undefined if it has none. */
export function addressFor(service: Service, pod: Pod): Address | undefined {
  const [ip] = addressesOf(pod, familyOf(service, pod))
  if (ip === undefined) return undefined
  const hostname = hostnameFor(pod, service)
  return {
    ip,
    ...(hostname === undefined ? {} : { hostname }),
    nodeName: pod.spec.nodeName ?? "",
    targetRef: targetRefOf(pod),
  }
}

function familyOf({ spec }: Service, pod: Pod): 4 | 6 {
  const family = spec?.ipFamilies?.[0]
  if (family) return family === "IPv6" ? 6 : 4
  const address = isHeadless({ spec } as Service) ? pod.status.podIP : spec?.clusterIP
  return address?.includes(":") ? 6 : 4
}

/**
 * A Pod's resolved ports for a Service. A headless Service without ports gets one undefined entry, so that its
 * addresses are still listed.
 */
function portsFor(service: Service, pod: Pod): readonly (Port | undefined)[] {
  const ports = service.spec?.ports ?? []
  if (ports.length === 0) return isHeadless(service) ? [undefined] : []
  return ports.flatMap((port) => {
    const target = targetOf(pod, port)
    return target === undefined ? [] : [portOf(port, target)]
  })
}

export const portOf = (
  { name, protocol = "TCP", appProtocol }: Pick<ServicePort, "name" | "protocol" | "appProtocol">,
  port: number,
): Port => ({ ...(name ? { name } : {}), port, protocol, ...(appProtocol === undefined ? {} : { appProtocol }) })

/**
 * Truncates the subsets to 1,000 addresses in total. It keeps ready addresses in preference to others, and cuts each
 * subset proportionally. Returns undefined if all addresses fit.
 */
export function truncated(subsets: readonly Subset[]): readonly Subset[] | undefined {
  const count = (of: "addresses" | "notReadyAddresses"): number =>
    subsets.reduce((sum, subset) => sum + (subset[of]?.length ?? 0), 0)
  const [ready, notReady] = [count("addresses"), count("notReadyAddresses")]
  if (ready + notReady <= capacity) return undefined
  const field = ready > capacity ? "addresses" : "notReadyAddresses"
  const [room, total] = ready > capacity ? [capacity, ready] : [capacity - ready, notReady]
  let left = room
  return subsets.map((subset) => {
    const list = subset[field] ?? []
    const kept = list.slice(0, Math.min(left, Math.ceil((list.length / total) * room)))
    left -= kept.length
    const { addresses: own, ports = [] } = subset
    return {
      ...listIn("addresses", field === "addresses" ? kept : (own ?? [])),
      ...listIn("notReadyAddresses", field === "addresses" ? [] : kept),
      ...listIn("ports", ports),
    }
  })
}

export const sizeOf = (subsets: readonly Subset[]): number =>
  subsets.reduce(
    (sum, { addresses = [], notReadyAddresses = [] }) => sum + addresses.length + notReadyAddresses.length,
    0,
  )
