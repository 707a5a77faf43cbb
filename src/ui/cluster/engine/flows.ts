import type { FlowView, SpanView, TrafficView } from "../../../worker/protocol/traffic.ts"

/**
 * The simulated users' traffic, by the ID of each stream of requests (a flow). Each has the spans, or results per time
 * interval, received so far.
 */
export type Flows = ReadonlyMap<string, FlowView>

export const noFlows: Flows = new Map()

/** The most spans kept for one flow. It is roughly the number that the engine retains. */
const spansMax = 12_000

/** Applies a frame's traffic changes. Returns the same map if there are none. */
export function mergeFlows(flows: Flows, view: TrafficView | undefined): Flows {
  if (!view) return flows
  const merged = new Map([...flows].filter(([id]) => view.ids.includes(id)))
  for (const flow of view.flows) {
    const known: readonly SpanView[] = flow.reset ? [] : (merged.get(flow.id)?.spans ?? [])
    merged.set(flow.id, { ...flow, spans: [...known, ...flow.spans].slice(-spansMax) })
  }
  return merged
}
