import { drawFrom, openStream } from "../../core/sim/random.ts"

export const workloadNames: readonly string[] =
  `frontend gateway accounts ads billing cart catalog checkout currency email fraud inventory ledger notifications
  orders payments pricing recommendations reviews search shipping cache queue orders-db catalog-db`.split(/\s+/)

const callCount = 50
const storeCount = 4
/** A workload calls one of the next few, so that the system has several tiers. */
const reach = 9

export const isStore = (position: number): boolean => position >= workloadNames.length - storeCount

/** Fifty calls that reach every workload, between positions in `workloadNames`. Each seed gives another system. */
export function callsOf(seed: number): readonly { readonly from: number; readonly to: number }[] {
  const stream = openStream(seed, "map")
  const calls = new Map<string, { from: number; to: number }>()
  for (let i = 1; calls.size < callCount; i++) {
    const to = i < workloadNames.length ? i : 1 + drawFrom(stream, workloadNames.length - 1)
    const callers = Math.min(to, workloadNames.length - storeCount)
    const from = callers - 1 - drawFrom(stream, Math.min(callers, reach))
    calls.set(`${from} ${to}`, { from, to })
  }
  return [...calls.values()]
}
