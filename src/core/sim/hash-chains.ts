import { emptyHash, hashValue, hex, mix, mixNumber, mixString, type Hash } from "../base/hash.ts"
import type { Event, HostId } from "./types.ts"

/**
 * Mixes an event into the running hash of the events that a host has handled (its hash chain). The event's `cause` is
 * not hashed.
 */
export function fold(hash: Hash, event: Event): void {
  mixNumber(hash, event.at)
  mix(hash, event.from)
  mixNumber(hash, event.seq)
  mixNumber(hash, event.to)
  if (event.timer !== "") mixString(hash, event.timer)
  mix(hash, hashValue(event.body))
}

/**
 * Combines the hosts' hash chains into one hash of the whole run. They are mixed in host order, so the result does not
 * depend on how hosts are divided among workers.
 */
export function historyHash(chains: ReadonlyMap<HostId, string>): string {
  const hash = emptyHash()
  for (const id of [...chains.keys()].sort((a, b) => a - b)) mixString(hash, `${id}:${chains.get(id)}`)
  return hex(hash)
}
