import type { HostEntry } from "../../core/sim/kernel-api.ts"
import { actorId, type ActorId, type HostId } from "../../core/sim/types.ts"

/** The actor ID of the process that sends simulated user traffic, or undefined if no host has the role "users". */
export function trafficOf(hosts: readonly HostEntry[]): ActorId | undefined {
  const index = hosts.findIndex(({ spec, removed }) => spec.facts["role"] === "users" && !removed)
  const slot = hosts[index]?.spec.units.findIndex(({ program }) => program === "traffic") ?? -1
  return slot < 0 ? undefined : actorId((index + 1) as HostId, slot + 1)
}
