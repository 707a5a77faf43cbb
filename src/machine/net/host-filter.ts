// Whether a machine's filter table stops a packet that belongs to no connection.
import type { HostNetwork } from "./host-network.ts"
import { walk, type HostEnvironment, type Protocol } from "./netfilter.ts"
import type { FilterDrop, MatchedRule } from "./packet-tap.ts"

export interface NewPacket {
  readonly protocol: Protocol
  readonly source: string
  readonly destination: string
  readonly port: number
}

export function filterDrop(
  { guarded, tables }: HostNetwork,
  hook: FilterDrop["hook"],
  packet: NewPacket,
  environment: HostEnvironment,
): FilterDrop | undefined {
  if (!guarded) return undefined
  const matched: MatchedRule[] = []
  const logging: HostEnvironment = { ...environment, onMatch: (chain, rule) => void matched.push({ chain, rule }) }
  if (walk(tables.filter, hook, packet, logging, false, tables.policies?.[hook]).type === "accept") return undefined
  const last = matched.at(-1)
  return last && ["drop", "reject"].includes(last.rule.target.type) ? { hook, by: last } : { hook }
}
