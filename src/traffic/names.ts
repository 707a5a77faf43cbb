import type { Json } from "../base/json.ts"
import { Table } from "../base/table.ts"
import { seconds, type Micros } from "../base/time.ts"
import { sendDatagram } from "../net/datagram.ts"
import { clusterDns, isAnswer, isQuestion, patienceSeconds, type Question } from "../net/resolver.ts"
import type { Context } from "../sim/types.ts"

/** A DNS cache and its pending queries. Like a local resolver, it keeps each response for its TTL. */
export interface Names {
  readonly known: Table<string, Known>
  readonly asked: Table<string, Asked>
  next: number
}

export interface Known {
  /** Empty if the name does not exist. */
  readonly addresses: readonly string[]
  readonly until: Micros
  /** The server that responded, and how long it took. */
  readonly server: string
  readonly micros: Micros
}

interface Asked {
  readonly id: number
  readonly at: Micros
}

export const noNames = (): Names => ({ known: new Table(), asked: new Table(), next: 1 })

const missingSeconds = 5
const namesMax = 1_000

/** Returns the cached entry for a name. Otherwise sends a query, unless one is pending, and returns undefined. */
export function lookUp(names: Names, context: Context, name: string): Known | undefined {
  const known = names.known.get(name)
  if (known && known.until > context.now) return known
  const asked = names.asked.get(name)
  if (asked && context.now - asked.at < seconds(patienceSeconds)) return undefined
  const id = (names.next++ % 65_535) + 1
  names.asked.set(name, Object.freeze({ id, at: context.now }))
  const question: Question = { id, name, type: "A" }
  sendDatagram(context, clusterDns.address, 53, Object.freeze(question))
  return undefined
}

/** Caches a DNS response and returns its name. Returns undefined if it matches no pending query. */
export function learn(names: Names, context: Context, payload: Json): string | undefined {
  if (!isAnswer(payload)) return undefined
  const { id, name, ttl, addresses } = payload
  const asked = names.asked.get(name)
  if (asked?.id !== id) return undefined
  names.asked.delete(name)
  if (names.known.size >= namesMax) names.known.clear()
  const lasts = seconds(addresses.length > 0 ? ttl : missingSeconds)
  names.known.set(
    name,
    Object.freeze({
      addresses,
      until: (context.now + lasts) as Micros,
      server: clusterDns.address,
      micros: (context.now - asked.at) as Micros,
    }),
  )
  return name
}

/** Handles a refused DNS query, and returns its name. */
export function notLearned(names: Names, payload: Json): string | undefined {
  return isQuestion(payload) && names.asked.delete(payload.name) ? payload.name : undefined
}
