import { emptyHash, hashValue, hex, mix, mixNumber, mixString, type Hash } from "../base/hash.ts"
import type { Event, HostId } from "./types.ts"

/** Mixes an event into a host's hash chain. The cause is not hashed. */
export function fold(hash: Hash, event: Event): void {
  mixNumber(hash, event.at)
  mix(hash, event.from)
  mixNumber(hash, event.seq)
  mixNumber(hash, event.to)
  if (event.timer !== "") mixString(hash, event.timer)
  mix(hash, hashValue(event.body))
}

/**
 * Hashes a whole history from its hosts' hash chains. They are folded in host order, so sharding does not affect the
 * result.
 */
export function historyHash(chains: ReadonlyMap<HostId, string>): string {
  const hash = emptyHash()
  for (const id of [...chains.keys()].sort((a, b) => a - b)) mixString(hash, `${id}:${chains.get(id)}`)
  return hex(hash)
}
