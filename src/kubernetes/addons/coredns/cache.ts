// The `cache` plugin.
import type { Table } from "../../../core/base/table.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import { hasRecords, type DnsResponse, type DnsQuery } from "../../../machine/net/resolver.ts"
import type { Server } from "./corefile.ts"
import { inZones, normalName } from "./zones.ts"

export type AnswerCache = Table<string, { readonly answer: DnsResponse; readonly expiresAt: number }>

const entriesMax = 1_000
/** Also the time for which a SERVFAIL is kept. */
const ttlMin = 5

const keyOf = ({ port }: Server, { type, name }: DnsQuery): string => `${port} ${type} ${normalName(name)}`

/** The returned answer carries the remaining TTL. */
export function cached(entries: AnswerCache, server: Server, question: DnsQuery, now: Micros): DnsResponse | undefined {
  const entry = entries.get(keyOf(server, question))
  if (!entry || entry.expiresAt <= now) return undefined
  return { ...entry.answer, ttl: Math.ceil((entry.expiresAt - now) / seconds(1)) }
}

/** Stores an answer if the server caches it, and returns it with its TTL capped. */
export function store(
  entries: AnswerCache,
  server: Server,
  question: DnsQuery,
  answer: DnsResponse,
  now: Micros,
): DnsResponse {
  const { cache } = server
  const name = normalName(question.name)
  if (!cache || !inZones(name, cache.zones) || answer.code === "REFUSED") return answer
  const settings = hasRecords(answer) ? cache.success : cache.denial
  const ttl = Math.min(settings.ttl, Math.max(ttlMin, answer.ttl))
  if (inZones(name, settings.disabled)) return { ...answer, ttl: Math.min(ttl, answer.ttl) }
  if (entries.size >= entriesMax) entries.clear()
  entries.set(keyOf(server, question), Object.freeze({ answer, expiresAt: now + seconds(ttl) }))
  return { ...answer, ttl }
}
