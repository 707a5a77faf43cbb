import type { Json } from "../../core/base/json.ts"
import { Table } from "../../core/base/table.ts"
import { millis, seconds, type Micros } from "../../core/base/time.ts"
import { sendDatagram } from "../../machine/net/datagram.ts"
import { clusterDns, isDnsResponse, isDnsQuery, timeoutSeconds, type DnsQuery } from "../../machine/net/resolver.ts"
import type { Context } from "../../core/sim/types.ts"

/**
 * A DNS cache and its pending queries. Like a local resolver, it keeps each response for its TTL, and one without
 * addresses for `missingSeconds`.
 */
export interface DnsCache {
  readonly known: Table<string, DnsEntry>
  readonly pending: Table<string, PendingQuery>
  next: number
}

export interface DnsEntry {
  /** Empty if the response had no addresses, for example because the name does not exist. */
  readonly addresses: readonly string[]
  readonly until: Micros
  /** The server that responded, and how long it took. */
  readonly server: string
  readonly micros: Micros
}

interface PendingQuery {
  readonly id: number
  readonly at: Micros
  readonly repeatedAt?: Micros
}

export const emptyDnsCache = (): DnsCache => ({ known: new Table(), pending: new Table(), next: 1 })

const missingSeconds = 5
const namesMax = 1_000
const repeatIntervalMin = millis(50)

/**
 * Returns the cached entry for a name, if it has not expired. Otherwise returns undefined, and sends a query unless an
 * earlier one is pending and has not timed out. With `retry`, a pending query is sent again, and may reach another
 * server. It keeps its ID, so that a slow response still counts.
 */
export function lookUp(names: DnsCache, context: Context, name: string, retry = false): DnsEntry | undefined {
  const known = names.known.get(name)
  if (known && known.until > context.now) return known
  const pending = names.pending.get(name)
  if (!pending || context.now - pending.at >= seconds(timeoutSeconds))
    sendQuery(names, context, name, { id: (names.next++ % 65_535) + 1, at: context.now })
  else if (retry && context.now - (pending.repeatedAt ?? pending.at) >= repeatIntervalMin)
    sendQuery(names, context, name, { ...pending, repeatedAt: context.now })
  return undefined
}

function sendQuery(names: DnsCache, context: Context, name: string, pending: PendingQuery): void {
  names.pending.set(name, Object.freeze(pending))
  const query: DnsQuery = { id: pending.id, name, type: "A" }
  sendDatagram(context, clusterDns.address, 53, Object.freeze(query))
}

/** Caches a DNS response and returns its name. Returns undefined if it matches no pending query. */
export function cacheResponse(names: DnsCache, context: Context, payload: Json): string | undefined {
  if (!isDnsResponse(payload)) return undefined
  const { id, name, ttl, addresses } = payload
  const pending = names.pending.get(name)
  if (pending?.id !== id) return undefined
  names.pending.delete(name)
  if (names.known.size >= namesMax) names.known.clear()
  const lasts = seconds(addresses.length > 0 ? ttl : missingSeconds)
  names.known.set(
    name,
    Object.freeze({
      addresses,
      until: (context.now + lasts) as Micros,
      server: clusterDns.address,
      micros: (context.now - pending.at) as Micros,
    }),
  )
  return name
}

/** Handles a refused DNS query. Returns the queried name, or undefined if no query for it was pending. */
export function failQuery(names: DnsCache, payload: Json): string | undefined {
  return isDnsQuery(payload) && names.pending.delete(payload.name) ? payload.name : undefined
}
