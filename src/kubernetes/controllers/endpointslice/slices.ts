import { groupBy } from "../../../core/base/group.ts"
import { equalJson, type Json } from "../../../core/base/json.ts"
import { derived, memoised } from "../../../core/base/memo.ts"
import type { EndpointSlice } from "../../../core/api/kinds/discovery/endpoint-slice.ts"
import type { Service } from "../../../core/api/kinds/core/service/service.ts"
import { isSubdomain } from "../../../core/api/names.ts"
import { headlessLabel, isHeadless } from "../endpoints/service-pods.ts"
import { controllerRefTo } from "../ownership.ts"
import type { Changes, Draft, Group } from "./changes.ts"
import { hashOf, equalBeyondHash, type Endpoint, type Port } from "./endpoint.ts"
import { withHints } from "./hints.ts"
import { Ledger } from "./ledger.ts"

/** The maximum endpoints per slice: kube-controller-manager's --max-endpoints-per-slice. */
const endpointsMax = 100

export const serviceLabel = "kubernetes.io/service-name"
export const manager = { label: "endpointslice.kubernetes.io/managed-by", name: "endpointslice-controller.k8s.io" }
const reserved = [serviceLabel, manager.label, headlessLabel]

/**
 * The writes that make the slices of one address type hold these endpoints, touching as few slices as possible.
 * Existing endpoints stay in place. New ones go into slices that are already being updated, then into one with enough
 * room, then into new slices. A delete and a create are merged into an update. A Service without endpoints keeps one
 * empty slice. Upstream: endpointslice's Reconciler.
 */
export function changesOf(
  service: Service,
  type: string,
  groups: readonly Group[],
  existing: readonly EndpointSlice[],
): Changes {
  const owned = existing.filter((slice) => isOwned(slice, service))
  const byPorts = groupBy(owned, ({ ports = [] }) => portsKey(ports))
  const packed = groups.map((group) => pack(service, type, group, byPorts.get(portsKey(group.ports)) ?? []))
  const desired = groups.map(({ ports }) => portsKey(ports))
  const obsolete = [...byPorts].flatMap(([key, slices]) => (desired.includes(key) ? [] : slices))
  const remove = [
    ...existing.filter((slice) => !owned.includes(slice)),
    ...packed.flatMap((each) => each.remove),
    ...obsolete,
  ]
  const changes = withPlaceholder(service, type, existing, {
    create: packed.flatMap((each) => each.create),
    update: packed.flatMap((each) => each.update),
    remove,
  })
  return reuse(service, withHints(service, changes, existing))
}

const isOwned = ({ metadata }: EndpointSlice, service: Service): boolean =>
  metadata.ownerReferences?.some(
    ({ uid, kind, apiVersion }) => uid === service.metadata.uid && kind === "Service" && apiVersion === "v1",
  ) === true

const portsKey = (ports: readonly Port[]): string =>
  JSON.stringify(
    ports
      .map(({ name, port, protocol, appProtocol }) => [name ?? "", port ?? null, protocol ?? "", appProtocol ?? null])
      .toSorted((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1)),
  )

const hashesIn = derived(({ endpoints = [] }: EndpointSlice): ReadonlySet<string> => new Set(endpoints.map(hashOf)))

const ledgersOf = derived<Service, (typeAndPorts: string) => Ledger>(() => memoised(() => new Ledger(), 100))

/** A slice that is being filled with endpoints. */
interface Filling {
  readonly slice: EndpointSlice | undefined
  readonly labels: Readonly<Record<string, string>>
  readonly endpoints: Endpoint[]
  isWritten: boolean
}

function pack(service: Service, type: string, { ports, endpoints }: Group, slices: readonly EndpointSlice[]): Changes {
  const ledger = ledgersOf(service)(`${type} ${portsKey(ports)}`)
  const unsettled = ledger.compare(endpoints, slices)
  const left = new Map(ledger.unsettledEndpoints(endpoints).map((endpoint) => [hashOf(endpoint), endpoint]))
  /**
   * The desired versions of the endpoints that stay in a slice. An endpoint listed in two slices stays in the first.
   */
  const keptIn = (slice: EndpointSlice): Endpoint[] => {
    const hashes = (slice.endpoints ?? []).map(hashOf)
    const kept = hashes.flatMap((hash) => (unsettled.has(hash) ? left.get(hash) : ledger.desired(hash)) ?? [])
    for (const hash of hashes) left.delete(hash)
    return kept
  }
  const remove: EndpointSlice[] = []
  const fillings = slices.flatMap((slice): Filling[] => {
    const before = slice.endpoints ?? []
    const kept = [...unsettled].some((hash) => hashesIn(slice).has(hash)) ? keptIn(slice) : before
    const isChanged =
      kept !== before &&
      (kept.length !== before.length || kept.some((endpoint, i) => !equalBeyondHash(endpoint, before[i] as Endpoint)))
    if (isChanged && kept.length === 0) {
      remove.push(slice)
      return []
    }
    const labels = labelsFor(service)
    const isRelabelled = !equalJson(unreserved(slice.metadata.labels), unreserved(service.metadata.labels))
    return [
      {
        slice,
        labels: isRelabelled || isChanged ? labels : (slice.metadata.labels ?? {}),
        endpoints: [...(isChanged ? kept : before)],
        isWritten: isChanged || isRelabelled,
      },
    ]
  })
  const rest = [...left.values()]
  for (const each of fillings
    .filter(({ isWritten }) => isWritten)
    .toSorted((a, b) => b.endpoints.length - a.endpoints.length))
    each.endpoints.push(...rest.splice(0, endpointsMax - each.endpoints.length))
  while (rest.length > 0) {
    const filling = bestFit(fillings, rest.length) ?? {
      slice: undefined,
      labels: labelsFor(service),
      endpoints: [],
      isWritten: false,
    }
    filling.endpoints.push(...rest.splice(0, endpointsMax - filling.endpoints.length))
    filling.isWritten = true
    if (!fillings.includes(filling)) fillings.push(filling)
  }
  const drafts = fillings.filter(({ isWritten }) => isWritten)
  return {
    create: drafts.flatMap((filling) => (filling.slice ? [] : [fresh(service, type, ports, filling.endpoints)])),
    update: drafts.flatMap(({ slice, labels, endpoints: list }) =>
      slice ? [{ ...slice, metadata: { ...slice.metadata, labels: { ...labels } }, endpoints: list }] : [],
    ),
    remove,
  }
}

/** The fullest unchanged slice that has room for `count` more endpoints, if any. */
function bestFit(fillings: readonly Filling[], count: number): Filling | undefined {
  if (count >= endpointsMax) return undefined
  const fitting = fillings.filter(({ isWritten, endpoints }) => !isWritten && endpoints.length + count <= endpointsMax)
  return fitting.toSorted((a, b) => b.endpoints.length - a.endpoints.length)[0]
}

const unreserved = (labels: Readonly<Record<string, string>> = {}): Json =>
  Object.fromEntries(Object.entries(labels).filter(([key]) => !reserved.includes(key)))

/**
 * The labels of a Service's slices: the Service's own, plus the service-name and managed-by labels, and the headless
 * label if the Service is headless.
 */
function labelsFor(service: Service): Record<string, string> {
  const own = unreserved(service.metadata.labels) as Record<string, string>
  return {
    ...own,
    ...(isHeadless(service) ? { [headlessLabel]: "" } : {}),
    [serviceLabel]: service.metadata.name,
    [manager.label]: manager.name,
  }
}

function fresh(service: Service, addressType: string, ports: readonly Port[], endpoints: readonly Endpoint[]): Draft {
  const { name, namespace = "" } = service.metadata
  // Omit the dash if it would make the name invalid.
  const generateName = isSubdomain(`${name}-a`).length === 0 ? `${name}-` : name
  return {
    apiVersion: "discovery.k8s.io/v1",
    kind: "EndpointSlice",
    metadata: {
      generateName,
      namespace,
      labels: labelsFor(service),
      ownerReferences: [controllerRefTo({ apiVersion: "v1", kind: "Service" }, service)],
    },
    addressType,
    endpoints: [...endpoints],
    ports: [...ports],
  } as Draft
}

/** Keeps or creates an empty placeholder slice if the Service would otherwise have no slice of this address type. */
function withPlaceholder(
  service: Service,
  type: string,
  existing: readonly EndpointSlice[],
  changes: Changes,
): Changes {
  const { create, remove } = changes
  if (existing.length > remove.length || create.length > 0) return changes
  const placeholder = fresh(service, type, [], [])
  const [only] = remove
  if (only && remove.length === 1 && isSamePlaceholder(only, placeholder)) return { ...changes, remove: [] }
  return { ...changes, create: [placeholder] }
}

export function isSamePlaceholder(a: Draft, b: Draft): boolean {
  const facts = ({ metadata, addressType, endpoints, ports }: Draft): Json => [
    metadata?.namespace ?? "",
    metadata?.labels ?? {},
    addressType,
    endpoints ?? [],
    ports ?? [],
  ]
  return equalJson(facts(a), facts(b))
}

/**
 * Merges pairs of a delete and a create into updates, which reuse the deleted slice's name. Only slices that the
 * Service owns are reused.
 */
function reuse(service: Service, { create, update, remove }: Changes): Changes {
  const fresh = [...create]
  const renamed: Draft[] = []
  const removed = remove.filter((slice) => {
    const draft = isOwned(slice, service) ? fresh.at(-1) : undefined
    if (!draft) return true
    fresh.pop()
    renamed.push({ ...draft, metadata: { ...draft.metadata, name: slice.metadata.name } })
    return false
  })
  return { create: fresh, update: [...update, ...renamed], remove: removed }
}
