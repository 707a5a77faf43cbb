import type { HostEntry } from "../../../core/sim/kernel-api.ts"
import { actorId, hostOf, slotOf, type ActorId, type HostId } from "../../../core/sim/types.ts"

/** The address of inputs for the whole cluster, such as network rules. */
const everywhere = "*"

/** An input's recipient by name: "node-2" for a host, "laptop/terminal" for a process on one. */
export function addressOf(members: readonly HostEntry[], to: ActorId): string {
  if (to === 0) return everywhere
  const { name = "", units = [] } = members[hostOf(to) - 1]?.spec ?? {}
  return slotOf(to) === 0 ? name : `${name}/${units[slotOf(to) - 1]?.name ?? ""}`
}

/** The recipient with that address, if the cluster has one. */
export function actorAt(members: readonly HostEntry[], address: string): ActorId | undefined {
  if (address === everywhere) return 0 as ActorId
  const [host, process] = address.split("/")
  const index = members.findIndex(({ spec }) => spec.name === host)
  const unit = members[index]?.spec.units.findIndex(({ name }) => name === process)
  if (unit === undefined || (process !== undefined && unit < 0)) return undefined
  return actorId((index + 1) as HostId, unit + 1)
}
