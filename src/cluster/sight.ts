import { customPrefix } from "../apiserver/resources.ts"
import { objectOf } from "../apiserver/stored.ts"
import type { Kind } from "../api/kind.ts"
import type { ApiObject } from "../api/meta.ts"
import { assert } from "../base/assert.ts"
import { prefixEnd } from "../base/table.ts"
import type { Micros } from "../base/time.ts"
import type { Sight, StoreSight } from "../scenarios/conditions/sight.ts"
import type { AgentResult } from "../scenarios/agent-protocol.ts"
import type { Kernel } from "../sim/kernel.ts"
import type { State } from "../sim/types.ts"
import { type MemberState, nameOf } from "../etcd/member.ts"
import type { TrafficState } from "../traffic/memory.ts"
import { readOnMachine } from "./scenario-agent.ts"
import { resources } from "./store-keys.ts"

/** Read access to other actors' state, for the scenario runner inside a world or for code outside it. */
interface Seat {
  readonly now: Micros
  readonly epochMicros: number
  overlook(program: string): readonly State[]
}

/** Creates a reader of the cluster's current state. */
export function sightFrom(seat: Seat): Sight {
  const members = (seat.overlook("etcd") as readonly Partial<MemberState>[])
    .filter((member): member is MemberState => member.store !== undefined)
    .filter(({ applied, recovered, last }) => applied >= Math.min(recovered, last))
  const farthest = members.reduce<MemberState | undefined>(
    (best, member) => (best && best.store.revision >= member.store.revision ? best : member),
    undefined,
  )
  const healthy = members.filter(
    ({ leader, clusterId, group }) => leader !== "" && group.votesItself && clusterId === farthest?.clusterId,
  )
  const store = farthest && storeSight(farthest, healthy.length)
  const [users] = seat.overlook("traffic") as readonly TrafficState[]
  return { now: seat.now, epochMicros: seat.epochMicros, store, traffic: users?.flows }
}

/** A reader for code outside the simulation, which may also read the machines of this shard directly. */
export function sightOfKernel(kernel: Kernel): Sight {
  return {
    ...sightFrom({
      now: kernel.now,
      epochMicros: kernel.setup.epochMicros,
      overlook: (program) => kernel.overlook(program),
    }),
    read(machine, task) {
      const host = kernel.hosts.find(({ spec, removed }) => spec.name === machine && !removed)
      if (!host?.actors[0]) return { error: `there is no machine ${machine}` }
      if (host.condition !== "up") return { error: `${machine} is powered off or frozen` }
      let result: AgentResult | undefined
      if (kernel.owns(host.id))
        kernel.within(host, host.actors[0], (context) => (result = readOnMachine(context, task)))
      return result
    },
  }
}

/** Reads one etcd member's data. `healthy` is the number of voting members in its cluster that know a leader. */
const storeSight = ({ store, term, leader, group }: MemberState, healthy: number): StoreSight => ({
  revision: store.revision,
  placeOf,
  hasNews: (after, places) =>
    places.length > 0 &&
    (store.compacted > after ||
      store.log
        .values(after + 1)
        .some((changes) => changes.some(({ kv }) => places.some((place) => kv.key.startsWith(place))))),
  term,
  leader: nameOf({ group }, leader),
  members: group.size,
  healthy,
  objects: (kind, namespace) => {
    const prefix = placeOf(kind, namespace)
    return store.live.values(prefix, prefixEnd(prefix)).map(objectOf)
  },
  object: (kind, name, namespace) => {
    const kv = store.live.get(placeOf(kind, namespace, name))
    return kv && (objectOf(kv) satisfies ApiObject)
  },
})

function placeOf({ group, version, plural, namespaced, defined }: Kind, namespace?: string, name = ""): string {
  const prefix = defined
    ? customPrefix(group, plural)
    : resources.of({ apiGroup: group, apiVersion: version, resource: plural })?.prefix
  assert(prefix, "there is no place for a kind", plural)
  return `${prefix}${namespaced && namespace !== undefined ? `${namespace}/` : ""}${name}`
}
