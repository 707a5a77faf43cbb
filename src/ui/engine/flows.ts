import type { FlowView, SpanView, TrafficView } from "../../protocol/traffic.ts"

/** The traffic that users send, by flow: its spans are all that were told. */
export type Flows = ReadonlyMap<string, FlowView>

export const noFlows: Flows = new Map()

/** The engine keeps about as many. */
const spansMax = 12_000

/** The flows after a frame; the same ones where none changed. */
export function mergeFlows(flows: Flows, view: TrafficView | undefined): Flows {
  if (!view) return flows
  const merged = new Map([...flows].filter(([id]) => view.ids.includes(id)))
  for (const flow of view.flows) {
    const known: readonly SpanView[] = flow.whole ? [] : (merged.get(flow.id)?.spans ?? [])
    merged.set(flow.id, { ...flow, spans: [...known, ...flow.spans].slice(-spansMax) })
  }
  return merged
}
