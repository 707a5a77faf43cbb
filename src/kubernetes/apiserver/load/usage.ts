// Charges the API server's work to its container. No timer releases memory, because the server renews its own Lease
// every ten seconds, which is work too.
import { deepFreeze } from "../../../core/base/freeze.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import type { Context } from "../../../core/sim/types.ts"
import { hold } from "../../../machine/containers/programs/usage.ts"
import { behindBy, charge } from "../../../machine/containers/resources/backlog.ts"
import { sumOf } from "../../../machine/containers/resources/cgroups.ts"
import type { Change } from "../../etcd/key-value.ts"
import { bytesOfVersion } from "../../etcd/size.ts"
import type { ApiServerState } from "../state.ts"
import { cachedBytes, changeCost, watcherBytes, type Cost } from "./costs.ts"
import { grown, heldBytesOf, released, type HeapUse } from "./heap.ts"

const releasePeriod = seconds(5)
const largeResponseBytes = 250_000
/** Work that cannot wait in the queue is free beyond this backlog, so that the server recovers soon after the load. */
const backlogMax = seconds(10)

/** Work that happens at once, and delays only later requests. */
export function spend({ load: { backlog } }: ApiServerState, context: Context, micros: number): void {
  if (behindBy(backlog, context.now) < backlogMax) charge(backlog, context, micros)
}

/** Does a request's work, and returns how long it must then wait. */
export function perform({ load }: ApiServerState, context: Context, { micros, bytes }: Cost): Micros {
  const delay = charge(load.backlog, context, micros)
  if (bytes < largeResponseBytes) return delay
  const others = load.responses.filter(({ until }) => until > context.now)
  load.responses = deepFreeze([...others, { until: Math.max(context.now + micros, load.backlog.doneAt), bytes }])
  return delay
}

export function payForChange(state: ApiServerState, context: Context, change: Change, watchers: number): void {
  const before = change.previous ? bytesOfVersion(change.previous) : 0
  const after = change.type === "put" ? bytesOfVersion(change.kv) : 0
  state.load.cachedBytes += (after && cachedBytes(after)) - (before && cachedBytes(before))
  const { micros, bytes } = changeCost(after || before, watchers)
  spend(state, context, micros)
  allocate(state, context, bytes)
}

export function allocate({ load, watchers }: ApiServerState, context: Context, bytes: number): void {
  if (load.backlog.milli === 0) return
  const { now } = context
  const use: HeapUse = {
    lastingBytes: load.cachedBytes + watchers.byId.size * watcherBytes,
    activeBytes: load.queuedBytes + sumOf(load.responses, (each) => (each.until > now ? each.bytes : 0)),
  }
  load.extraBytes = grown(load.extraBytes, bytes, use)
  if (now >= load.releasedAt + releasePeriod) {
    load.extraBytes = released(load.extraBytes, now - load.releasedAt, use)
    load.releasedAt = now
  }
  const held = heldBytesOf(use.lastingBytes + load.extraBytes)
  if (held === load.heldBytes) return
  load.heldBytes = held
  context.bookkeeping(() => hold(context, load.backlog, held))
}
