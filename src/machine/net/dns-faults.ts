// Answers a Pod's DNS queries in place of its name server, while a fault covers the name.
import { matches } from "../shell/patterns.ts"
import type { Context } from "../../core/sim/types.ts"
import { fabricOf } from "./places.ts"
import type { DnsQuery, DnsResponse } from "./resolver.ts"

/** Wrong answers are in a range that is reserved for documentation, where nothing responds. */
const unusedPrefix = "203.0.113."

/** The answer that a fault gives to a query from this address. Undefined if the query goes to its server. */
export function injectedAnswer(context: Context, source: string, query: DnsQuery): DnsResponse | undefined {
  const name = query.name.toLowerCase().replace(/\.$/, "")
  for (const { from, effect } of fabricOf(context).rules) {
    if (effect.type !== "dns" || !from.includes(source)) continue
    if (!effect.patterns.some((pattern) => matches(pattern, name))) continue
    const empty = { id: query.id, name: query.name, ttl: 0, addresses: [] }
    if (effect.answer !== "random") return { ...empty, code: effect.answer }
    const addresses = query.type === "A" ? [`${unusedPrefix}${1 + context.draw("dns-fault", 254)}`] : []
    return { ...empty, code: "NOERROR", addresses }
  }
  return undefined
}
