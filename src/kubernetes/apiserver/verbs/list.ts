import { exactField } from "../../../core/api/field-selectors.ts"
import type { ApiObject, ListMeta, Status } from "../../../core/api/meta.ts"
import { readJson } from "../../../core/api/json-text.ts"
import {
  badRequest,
  continueExpired,
  expired,
  internal,
  isFailure,
  tooLargeResourceVersion,
} from "../../../core/api/status.ts"
import { prefixEnd } from "../../../core/base/table.ts"
import { isError } from "../../etcd/client.ts"
import { compactedError, futureRevisionError } from "../../etcd/errors.ts"
import { base64Url, fromBase64Url } from "../../../core/base/base64.ts"
import { isObject, type Json } from "../../../core/base/json.ts"
import type { Revision } from "../../etcd/key-value.ts"
import { callEtcd, callEtcdRaw, cachedList, recordStep, untilFresh, work, type RequestFlow } from "../server-calls.ts"
import { selects } from "../cache/dispatch.ts"
import { ok, targetOf, type HandlerResult, type Exchange } from "../exchange.ts"
import { collectionKey, serve } from "../resources.ts"
import { etcdFailure } from "../etcd-failure.ts"
import { objectOf } from "../stored.ts"
import { listOptions, type ListOptions } from "./list-options.ts"
import { allInServedVersion } from "../conversion.ts"
import { listError } from "../encryption/providers.ts"
import { undecryptable } from "../access/steps.ts"
import { wantsPretty } from "../../../core/api/path.ts"
import { responseCost, type Encoding } from "../load/costs.ts"

/** The objects that a list read, in key order from its start key. */
export interface Found {
  readonly revision: number
  readonly objects: readonly ApiObject[]
}

/** GET of a collection. */
export function* list(exchange: Exchange): RequestFlow<HandlerResult | Status> {
  const options = listOptions(exchange)
  if (isFailure(options)) return options
  const { resource } = exchange
  const start = startOf(exchange, options)
  if (isFailure(start)) return start
  const found = yield* find(exchange, options, start)
  if (isFailure(found)) return found
  const selected =
    options.labels.length + options.fields.length === 0
      ? found.objects
      : found.objects.filter((object) => selects(options, resource, object))
  const items = options.limit > 0 ? selected.slice(0, options.limit) : selected
  const late = yield* payForList(exchange, options, found.objects, items)
  if (late) return late
  const { kind } = resource
  const metadata: ListMeta = { resourceVersion: String(found.revision) }
  const last = items.length < selected.length ? items.at(-1) : undefined
  if (last) {
    metadata.continue = continueToken(found.revision, `${keyIn(exchange, last)}\0`)
    // The remaining count is reported only for a list without selectors.
    if (options.labels.length + options.fields.length === 0)
      metadata.remainingItemCount = selected.length - items.length
  }
  return ok(
    {
      kind: kind.listKind,
      apiVersion: kind.apiVersion,
      metadata,
      items: Object.freeze(items.map((object) => serve(resource, object))),
    },
    exchange,
  )
}

/** A selector is tried on every object, unless it names a node: the real watch cache has an index for that. */
export function payForList(
  exchange: Exchange,
  { labels, fields }: ListOptions,
  found: readonly ApiObject[],
  returned: readonly ApiObject[],
): RequestFlow<Status | undefined> {
  const { config, info } = exchange
  const isIndexed = exactField(fields, "spec.nodeName") !== undefined
  const scansAll = labels.length + fields.length > 0 && !isIndexed
  const { micros, bytes, garbageBytes } = responseCost(
    scansAll ? found.length : returned.length,
    returned,
    encodingOf(exchange),
  )
  const weight = info.resource === "pods" && info.namespace === "" && !isIndexed ? config.listWeight : 1
  return work({ micros: micros * weight, bytes: bytes * weight, garbageBytes: garbageBytes * weight })
}

function encodingOf({ format, info, request: { headers } }: Exchange): Encoding {
  if (format !== undefined) return "summary"
  const isJsonList = info.verb !== "watch" && !headers["accept"]?.startsWith("application/vnd.kubernetes.protobuf")
  return isJsonList && wantsPretty(info.query, headers["user-agent"]) ? "pretty" : "streamed"
}

/**
 * Reads the objects of a list, before selectors and the limit are applied. A continued list is read from the revision
 * and key in its continue token.
 */
export function* find(exchange: Exchange, options: ReadOptions, start: Start): RequestFlow<Found | Status> {
  const found = yield* findStored(exchange, options, start)
  if (isFailure(found)) return found
  const objects = yield* allInServedVersion(exchange, found.objects)
  return isFailure(objects) ? objects : { ...found, objects }
}

type ReadOptions = Pick<ListOptions, "version" | "match" | "fields" | "limit">

function* findStored(exchange: Exchange, options: ReadOptions, { revision, key }: Start): RequestFlow<Found | Status> {
  const from = searchedKey(exchange, options)
  if (revision !== 0) return yield* atRevision(exchange, from, { revision, key })
  // With a `limit` and no `resourceVersionMatch`, Kubernetes reads at exactly the given revision, for compatibility
  // with older clients.
  const isExact = options.match === "Exact" || (options.match === "" && options.limit > 0)
  if (isExact && Number(options.version) > 0)
    return yield* atRevision(exchange, from, { revision: Number(options.version), key: "" })
  // Consistent reads from the cache (KEP-2340): get etcd's current revision, then wait for the cache to reach it.
  const atLeast = options.version === "" ? yield* etcdRevision() : Number(options.version)
  if (isFailure(atLeast)) return atLeast
  const notFresh = yield* untilFresh(atLeast as number)
  if (notFresh) return notFresh
  const cached = yield* cachedList(from)
  if (!cached.error) return cached
  yield* recordStep(undecryptable(cached.error))
  return internal(cached.error)
}

/** The key prefix to search. A selector on the name narrows it to keys that start with that name. */
export function searchedKey(exchange: Exchange, { fields }: Pick<ListOptions, "fields">): string {
  const { resource } = exchange
  const { namespace } = targetOf(exchange)
  const name = resource.kind.namespaced && !namespace ? undefined : exactField(fields, "metadata.name")
  return collectionKey(resource, namespace) + (name ?? "")
}

export function* etcdRevision(): RequestFlow<number | Status> {
  const response = yield* callEtcd({ type: "range", key: "compact_rev_key", countOnly: true })
  return isFailure(response) ? response : response.header.revision
}

function* atRevision(exchange: Exchange, from: string, { revision, key }: Start): RequestFlow<Found | Status> {
  const response = yield* callEtcdRaw({
    type: "range",
    key: key || from,
    rangeEnd: prefixEnd(from),
    ...(revision > 0 ? { revision: revision as Revision } : {}),
  })
  if (!isError(response))
    return { revision: revision > 0 ? revision : response.header.revision, objects: response.kvs.map(objectOf) }
  if (response.unreadableKey) return internal(listError(response.unreadableKey, response.error))
  if (response.error === futureRevisionError) return tooLargeResourceVersion(revision, revision)
  if (response.error !== compactedError) return etcdFailure(response)
  if (key === "") return expired("The resourceVersion for the provided list is too old.")
  return continueExpired(
    continueToken(newest, key.slice(collectionKey(exchange.resource, targetOf(exchange).namespace).length)),
  )
}

/** Where a list starts: the revision and key from its continue token, or 0 and "" without one. */
interface Start {
  readonly revision: number
  readonly key: string
}

/**
 * A special revision in a continue token, meaning "continue with current data". It is issued when the revision of the
 * first page has been compacted.
 */
const newest = -1

export const fromTheBeginning: Start = Object.freeze({ revision: 0, key: "" })

function startOf(exchange: Exchange, { continueFrom, version }: ListOptions): Start | Status {
  if (continueFrom === "") return fromTheBeginning
  const token = readContinue(continueFrom)
  if (typeof token === "string") return badRequest(`invalid continue token: continue key is not valid: ${token}`)
  if (version !== "" && version !== "0")
    return badRequest("specifying resource version is not allowed when using continue")
  return { revision: token.revision, key: collectionKey(exchange.resource, targetOf(exchange).namespace) + token.key }
}

const tokenVersion = "meta.k8s.io/v1"

/** Decodes a continue token, or returns why it is invalid. Upstream: apiserver's storage.DecodeContinue. */
function readContinue(text: string): Start | string {
  const inner = fromBase64Url(text)
  if (inner === undefined) return `illegal base64 data at input byte ${Math.max(0, text.search(/[^A-Za-z0-9_-]/))}`
  const read = readJson(inner)
  if ("problem" in read) return read.problem
  const {
    v = "",
    rv = 0,
    start = "",
  } = (isObject(read.value) ? read.value : {}) as { readonly v?: string; readonly rv?: Json; readonly start?: Json }
  if (v !== tokenVersion) return `server does not recognize this encoded version ${v}`
  if (typeof rv !== "number" || rv === 0) return `incorrect encoded start resourceVersion (version ${tokenVersion})`
  if (typeof start !== "string" || start === "") return `encoded start key empty (version ${tokenVersion})`
  const key = start.startsWith("/") ? start.slice(1) : start
  return key.split("/").some((part) => part === "" || part === "." || part === "..") ? start : { revision: rv, key }
}

/** An object's key relative to the collection's prefix. */
function keyIn(exchange: Exchange, { metadata }: ApiObject): string {
  const whole = exchange.resource.kind.namespaced && !targetOf(exchange).namespace
  return whole ? `${metadata.namespace}/${metadata.name}` : metadata.name
}

const continueToken = (revision: number, key: string): string =>
  base64Url(JSON.stringify({ v: tokenVersion, rv: revision, start: `/${key}` }))
