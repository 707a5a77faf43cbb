// Which packets a network fault between Pods applies to.
import { networkOf, parseAddress, parseCidr } from "../../core/base/cidr.ts"
import type { ExternalPeer, Rule } from "./places.ts"

/** The source and destination IP of a packet and, if a client sends it, the port that it is sent to. */
export type Addresses = readonly [source: string, destination: string, port?: number]

export function isBetweenPods({ pods, from, to, oneWay, external }: Rule, addresses: Addresses): boolean {
  const [source, destination, port] = addresses
  if (!pods || source === destination) return false
  const joins = (one: string, other: string): boolean => includes(from, one) && includes(to, other)
  if (joins(source, destination) || (!oneWay && joins(destination, source))) return true
  return external !== undefined && from.includes(source) && external.some((peer) => isPeer(peer, destination, port))
}

const includes = (end: readonly string[], address: string): boolean => end.includes(address) || end.includes("*")

function isPeer(peer: ExternalPeer, destination: string, port: number | undefined): boolean {
  if (peer.port !== undefined && peer.port !== port) return false
  const range = parseCidr(peer.cidr)
  const address = parseAddress(destination)
  if (!range || address?.family !== range.family) return false
  return networkOf({ ...range, address: address.value }).address === networkOf(range).address
}
