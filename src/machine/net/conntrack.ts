import type { Table } from "../../core/base/table.ts"
import type { Context } from "../../core/sim/types.ts"
import { networkOf, type FlowState, type TrackedFlow } from "./host-network.ts"

/**
 * The number of connection tracking (conntrack) entries to keep. Linux keeps 262,144, but a learner only looks at the
 * most recent.
 */
const trackedMax = 1_000

/**
 * Adds the conntrack entry for a flow (a TCP connection or UDP exchange). When the table exceeds twice `trackedMax`, it
 * is cut back to `trackedMax`. Flows that are not open are evicted before open ones, because Linux spares established
 * ("assured") flows. Within each group, the oldest go first.
 */
export function track(tracked: Table<number, TrackedFlow>, flow: number, entry: TrackedFlow): void {
  tracked.set(flow, entry)
  if (tracked.size <= 2 * trackedMax) return
  const byAge = [...tracked.entries()].toSorted(
    ([, a], [, b]) => Number(a.state === "open") - Number(b.state === "open") || a.since - b.since,
  )
  for (const [old] of byAge.slice(0, -trackedMax)) tracked.delete(old)
}

/** Updates a flow's state, if it is still tracked. */
export function noteFlow(context: Context, flow: number, state: FlowState): void {
  const { tracked } = networkOf(context)
  const entry = tracked.get(flow)
  if (entry && entry.state !== state) tracked.set(flow, { ...entry, state, since: context.now })
}

/** How long Linux tracks a flow in each state, in seconds (nf_conntrack_*_timeout). */
const timeouts: Readonly<Record<TrackedFlow["protocol"], Readonly<Record<FlowState, number>>>> = {
  tcp: { asked: 120, open: 432_000, over: 120, refused: 10 },
  udp: { asked: 30, open: 120, over: 30, refused: 30 },
}

/** An open connection is assumed to have traffic at least this often, in seconds. Traffic resets its timeout. */
const silenceMax = 30

/** The flows that have not timed out, with their remaining seconds. */
export function flowsOn(
  context: Context,
): readonly (TrackedFlow & { readonly flow: number; readonly seconds: number })[] {
  return [...networkOf(context).tracked.entries()].flatMap(([flow, entry]) => {
    const age = Math.floor((context.now - entry.since) / 1_000_000)
    const seconds = timeouts[entry.protocol][entry.state] - (entry.state === "open" ? age % silenceMax : age)
    return seconds > 0 ? [{ ...entry, flow, seconds }] : []
  })
}
