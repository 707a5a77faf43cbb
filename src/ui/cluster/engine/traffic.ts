import type { Hop } from "../../../worker/protocol/protocol.ts"

/** How long a link stays highlighted after a message (a hop) has arrived over it, in wall time. */
export const traceMillis = 300

const flyingMax = 2_000

/** A directed link between two endpoints, with how recently and how often it was used. */
export interface Trace {
  readonly from: string
  readonly to: string
  /** The wall time at which the last hop over this link arrived. */
  litAt: number
  /** The number of hops since the highlight last faded. */
  count: number
  lost: boolean
  followed: boolean
}

/**
 * The messages that the diagram draws: those in flight, and fading traces of those that have arrived. It is not React
 * state, because it changes every frame and only the canvas reads it.
 */
export class Traffic {
  flying: readonly Hop[] = []
  readonly traces = new Map<string, Trace>()

  /**
   * Adds the hops from an engine update at simulated time `now`. Hops that have arrived by then become traces, and
   * faded traces are removed.
   */
  take(hops: readonly Hop[], now: number, wallMillis: number): void {
    const all = hops.length === 0 ? this.flying : [...this.flying, ...hops]
    const ended = all.filter(({ arrivesAt }) => arrivesAt <= now)
    if (ended.length > 0 || hops.length > 0)
      this.flying = all.filter(({ arrivesAt }) => arrivesAt > now).slice(-flyingMax)
    for (const hop of ended) this.#light(hop, wallMillis)
    for (const [key, { litAt }] of this.traces) if (wallMillis - litAt > traceMillis) this.traces.delete(key)
  }

  /** Removes all messages and traces. */
  clear(): void {
    this.flying = []
    this.traces.clear()
  }

  #light(hop: Hop, wallMillis: number): void {
    const from = endOf(hop.from, hop.fromProcess)
    const to = endOf(hop.to, hop.toProcess)
    const key = `${from} ${to}`
    const trace = this.traces.get(key) ?? { from, to, litAt: wallMillis, count: 0, lost: false, followed: false }
    trace.litAt = wallMillis
    trace.count++
    trace.lost = hop.lost
    trace.followed ||= hop.followed
    this.traces.set(key, trace)
  }
}

/** The name of an end of a hop in the diagram's layout: "node-1" or "control-plane/etcd". */
export const endOf = (host: string, process: string): string => (process === "" ? host : `${host}/${process}`)
