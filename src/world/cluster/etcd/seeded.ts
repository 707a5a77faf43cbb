// With several control planes, generated names depend on which controller manager becomes the leader, because each
// API server has its own random stream. That election is decided by the latencies of the first few hundred messages,
// so one more message, or another order, can change every name.
//
// Profile 1 was released without RBAC, and with etcd members that contacted their peers in the order of the nodes. Its
// etcd therefore starts with the default roles, so that no API server sends them, and with ascending member IDs.
import { formatTime, instant } from "../../../core/base/instant.ts"
import { drawFrom, openStream } from "../../../core/sim/random.ts"
import type { HostSpec } from "../../../core/sim/types.ts"
import { storedBootstrapRoles } from "../../../kubernetes/apiserver/upkeep/bootstrap-roles.ts"
import { emptyMvcc } from "../../../kubernetes/etcd/mvcc.ts"
import { transact, type Operation } from "../../../kubernetes/etcd/transaction.ts"
import { stackedMembers } from "../hosts.ts"
import { profileOf } from "../profiles.ts"
import type { Topology } from "../topology.ts"
import { dataDirectory, joinedIds } from "./placement.ts"

/** Gives a machine that data directory, if its profile has `seededEtcd` and it runs etcd as a static Pod. */
export function withSeededEtcd(spec: HostSpec, topology: Topology, epochMicros: number): HostSpec {
  if (!profileOf(topology).seededEtcd || topology.controlPlanes === 1) return spec
  const members = stackedMembers(topology)
  const own = members.find(({ name }) => name === spec.name)
  if (!own || !spec.fileManaged) return spec
  const stream = openStream(topology.seed, "seeded etcd")
  const roles = storedBootstrapRoles(() => drawFrom(stream, 2 ** 32), formatTime(instant(epochMicros)))
  const success = roles.map(([key, value]): Operation => ({ type: "put", key, value }))
  const store = emptyMvcc()
  transact(store, { compare: [], success, failure: [] })
  return { ...spec, disk: { ...spec.disk, ...dataDirectory(members, own, joinedIds(members).toSorted(), store) } }
}
