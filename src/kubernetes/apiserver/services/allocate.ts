import { draftOf } from "../../../core/api/draft.ts"
import { invalid as invalidField } from "../../../core/api/field-error.ts"
import { formatTime } from "../../../core/base/instant.ts"
import type { IPAddress } from "../../../core/api/kinds/networking/ip-address.ts"
import { initializeFamilies } from "../../../core/api/kinds/core/service/ip-families.ts"
import { isHeadless } from "../../../core/api/kinds/core/service/cluster-ip-validation.ts"
import type { Service, ServiceSpec } from "../../../core/api/kinds/core/service/service.ts"
import type { ApiObject, Status } from "../../../core/api/meta.ts"
import { internal, invalid, isFailure } from "../../../core/api/status.ts"
import type { Revision } from "../../etcd/key-value.ts"
import { callEtcd, cachedList, instantNow, newUid, runStep, type RequestFlow, type MaybeFlow } from "../server-calls.ts"
import type { Exchange } from "../exchange.ts"
import { registryRoot } from "../resources.ts"
import { addressesOf, portsOf } from "./claims.ts"
import { assignPorts, needsPorts, type PortAllocator } from "./ports.ts"
import { addressesIn, blocksOf, chooseFree, isServiceAddress, serviceAddress } from "./ranges.ts"
import { formatCidr, type Cidr } from "../../../core/base/cidr.ts"

// Allocates cluster IPs, each recorded by an IPAddress object, and node ports for Services. As in a real server, they
// are allocated before the Service is written and released if the write fails. If the client disconnects in between,
// they leak until `upkeep/repair-addresses.ts` and `upkeep/repair-ports.ts` find them.

/**
 * Fills in a Service's missing cluster IP and node ports in place, on create, update and patch. Returns a Status on
 * failure.
 */
export function* allocate(
  exchange: Exchange,
  draft: ApiObject,
  current: ApiObject | undefined,
): RequestFlow<Status | undefined> {
  if (draft.kind !== "Service" || draft.apiVersion !== "v1" || exchange.info.subresource !== "") return undefined
  // Release anything that an earlier attempt of this request allocated.
  yield* settleClaims(exchange, true)
  const spec = ((draft as Service).spec ??= {})
  const old = (current as Service | undefined)?.spec
  const errors = initializeFamilies(spec, old)
  if (errors.length > 0) return refuse(draft, errors)
  return (
    (yield* allocateAddress(exchange, draft as Service, spec, old)) ??
    (yield* allocatePorts(exchange, draft, spec, old))
  )
}

/**
 * Releases cluster IPs and node ports at the end of a request. If the request `failed`, these are the ones that it
 * allocated. Otherwise they are the ones that the Service no longer uses.
 */
export function* settleClaims(
  { claims, dryRun }: Pick<Exchange, "claims" | "dryRun">,
  failed: boolean,
): RequestFlow<void> {
  const freed = dryRun ? ([[], []] as const) : ([claims.freedAddresses, claims.freedPorts] as const)
  const [ips, ports] = failed ? [claims.addresses, claims.ports] : freed
  claims.addresses = claims.freedAddresses = []
  claims.ports = claims.freedPorts = []
  for (const ip of ips)
    yield* callEtcd({ type: "txn", compare: [], success: [{ type: "delete", key: addressKey(ip) }], failure: [] })
  if (ports.length > 0)
    yield* changePorts((taken) => ({ taken: taken.filter((port) => !ports.includes(port)), refused: undefined }))
}

const refuse = (draft: ApiObject, errors: Parameters<typeof invalid>[2]): Status =>
  invalid({ group: "", kind: "Service" }, draft.metadata.name, errors)
const addressPrefix = `${registryRoot}ipaddresses/`
const addressKey = (ip: string): string => addressPrefix + ip

function* allocateAddress(
  exchange: Exchange,
  draft: Service,
  spec: ServiceSpec,
  old: ServiceSpec | undefined,
): RequestFlow<Status | undefined> {
  const { claims, dryRun } = exchange
  if (old) claims.freedAddresses = spec.type === "ExternalName" ? addressesOf(old) : []
  const held = old && old.type !== "ExternalName"
  if (spec.type === "ExternalName" || isHeadless(spec) || held) return undefined
  const requested = spec.clusterIPs?.[0] ?? ""
  const why = (text: string): Status =>
    refuse(draft, [
      invalidField("spec.clusterIPs", spec.clusterIPs ?? [], `failed to allocate IP ${requested}: ${text}`),
    ])
  const blocks = yield* serviceBlocks(exchange)
  if (requested !== "" && !blocks.some((block) => isServiceAddress(requested, block)))
    return why(
      dryRun
        ? `the provided IP (${requested}) is not in the valid range. The range of valid IPs is ${blocks.map(formatCidr).join(",")}`
        : "the provided network does not match the current range",
    )
  const { objects } = yield* cachedList(addressPrefix)
  const taken = new Set(objects.map(({ metadata }) => metadata.name))
  for (;;) {
    const chosen = requested === "" ? yield* chooseAddress(blocks, taken, dryRun) : requested
    if (chosen === undefined) return internal("failed to allocate a serviceIP: range is full")
    const done = taken.has(chosen) ? false : dryRun || (yield* createAddress(chosen, draft))
    if (isFailure(done)) return done
    if (done) {
      if (!dryRun) claims.addresses = [chosen]
      spec.clusterIP = chosen
      spec.clusterIPs = [chosen]
      return undefined
    }
    if (requested !== "") return why("provided IP is already allocated")
    taken.add(chosen)
  }
}

/**
 * The CIDR blocks for cluster IPs, from the ServiceCIDR objects that are not being deleted. Uses `config.serviceCidr` if there are none, or if the
 * server was not configured from flags and files (`config.certificate` is empty).
 */
function* serviceBlocks({ config }: Exchange): RequestFlow<readonly Cidr[]> {
  const { objects } = config.certificate === "" ? { objects: [] } : yield* cachedList(`${registryRoot}servicecidrs/`)
  const ranges = objects
    .filter(({ metadata }) => metadata.deletionTimestamp === undefined)
    .flatMap((object) => (object as { spec?: { cidrs?: string[] } }).spec?.cidrs ?? [])
  return blocksOf(objects.length > 0 ? ranges : [config.serviceCidr])
}

/** Picks a free address at random. A dry run instead returns the network address of the first block. */
function* chooseAddress(
  blocks: readonly Cidr[],
  taken: ReadonlySet<string>,
  dryRun: boolean,
): RequestFlow<string | undefined> {
  for (const block of blocks) {
    if (dryRun) return serviceAddress(-1, block)
    const { size, offset } = addressesIn(block)
    if (size <= offset) continue
    const drawn = (yield { type: "draw", purpose: "cluster IP", below: size - offset }) as number
    const index = chooseFree(size, offset, drawn, (i) => !taken.has(serviceAddress(i, block)))
    if (index !== undefined) return serviceAddress(index, block)
  }
  return undefined
}

/** Creates the IPAddress object that reserves an address. Returns false if it already exists. */
function* createAddress(name: string, { metadata }: Service): RequestFlow<boolean | Status> {
  const ipAddress = ipAddressFor(name, metadata)
  const value: IPAddress = {
    ...ipAddress,
    metadata: { ...ipAddress.metadata, uid: yield* newUid(), creationTimestamp: formatTime(yield* instantNow()) },
  }
  const key = addressKey(name)
  const response = yield* callEtcd({
    type: "txn",
    compare: [{ key, target: "mod", result: "=", operand: 0 as Revision }],
    success: [{ type: "put", key, value }],
    failure: [],
  })
  return isFailure(response) ? response : response.succeeded
}

/** The label of IPAddress objects that the server created for Services. */
export const allocatorLabel = { "ipaddress.kubernetes.io/managed-by": "ipallocator.k8s.io" } as const

/** The IPAddress object that reserves an address for a Service. */
export const ipAddressFor = (ip: string, { namespace = "", name }: ApiObject["metadata"]): IPAddress => ({
  apiVersion: "networking.k8s.io/v1",
  kind: "IPAddress",
  metadata: { name: ip, labels: { "ipaddress.kubernetes.io/ip-family": "IPv4", ...allocatorLabel } },
  spec: { parentRef: { resource: "services", namespace, name } },
})

function* allocatePorts(
  { claims, dryRun, config }: Exchange,
  draft: ApiObject,
  spec: ServiceSpec,
  old: ServiceSpec | undefined,
): RequestFlow<Status | undefined> {
  const had = old ? portsOf(old) : []
  const requested = draftOf(spec)
  if (needsPorts(spec, old, had)) {
    const refused = yield* changePorts(function* (taken): RequestFlow<PortChange> {
      // After a conflict, start again from the requested spec.
      Object.assign(spec, draftOf(requested))
      const allocator: PortAllocator = { taken: new Set(taken), claimed: new Set(), dryRun, range: config.nodePorts }
      const errors = yield* assignPorts(spec, old, had, allocator)
      claims.ports = errors.length > 0 || dryRun ? [] : [...allocator.claimed]
      return { taken: [...taken, ...claims.ports], refused: errors.length > 0 ? refuse(draft, errors) : undefined }
    })
    if (refused) return refused
  }
  const now = portsOf(spec)
  claims.freedPorts = had.filter((port) => !now.includes(port))
  return undefined
}

/**
 * The etcd key of the list of allocated node ports. Upstream stores a bitmap under /registry/ranges instead. As
 * upstream, the data is not an API object and cannot be watched.
 */
export const portsKey = "ranges/servicenodeports"

interface PortChange {
  readonly taken: readonly number[]
  readonly refused: Status | undefined
}

/**
 * Updates the allocated ports with compare-and-swap, and retries on conflict. The retries need no limit, because each
 * conflict means that another writer succeeded.
 */
function* changePorts(change: (taken: readonly number[]) => MaybeFlow<PortChange>): RequestFlow<Status | undefined> {
  for (;;) {
    const read = yield* callEtcd({ type: "range", key: portsKey })
    if (isFailure(read)) return read
    const stored = read.kvs[0]
    const taken = (stored?.value ?? []) as readonly number[]
    const { taken: next, refused } = yield* runStep(change(taken))
    if (refused || next.length === taken.length) return refused
    const compare = [
      { key: portsKey, target: "mod", result: "=", operand: (stored?.modRevision ?? 0) as Revision },
    ] as const
    const response = yield* callEtcd({
      type: "txn",
      compare,
      success: [{ type: "put", key: portsKey, value: next }],
      failure: [],
    })
    if (isFailure(response)) return response
    if (response.succeeded) return undefined
  }
}
