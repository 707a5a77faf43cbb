import { groupBy } from "../../../core/base/group.ts"
import type { Text } from "../../../messages/format.ts"
import type { Call, ObjectGraph } from "../../../worker/protocol/diagram.ts"
import type { Appearance } from "./cards/appearance.ts"
import type { Link } from "./layout/wire.ts"
import { centre, type Rect } from "../../widgets/rect.ts"

/** More lines than this cannot be followed by eye here. The map has them all. */
const permanentMax = 4
const linksMax = 16

interface Facts {
  readonly graph: ObjectGraph
  readonly appearances: ReadonlyMap<string, Appearance>
}

/** One line from a workload to each thing that it calls. A failing call stands for the others, or else the shortest. */
export function callLinks(t: Text, { graph, appearances }: Facts, rects: ReadonlyMap<string, Rect>): readonly Link[] {
  const endOf = (key: string): string => {
    const object = appearances.get(key)?.object
    return object?.pod ? object.workload : key
  }
  // Where Services are left out, a call ends at an endpoint.
  const targetOf = (key: string): string =>
    rects.has(key)
      ? key
      : (graph.edges.find(({ from, type, state }) => from === key && type === "selects" && state === "active")?.to ??
        key)
  const redirected = (graph.calls ?? []).map((call) => ({ ...call, to: targetOf(call.to) }))
  const drawn = redirected.flatMap((call): (Call & { readonly length: number }) | [] => {
    const [from, to] = [rects.get(call.from), rects.get(call.to)]
    return from && to
      ? { ...call, length: Math.hypot(centre(from).x - centre(to).x, centre(from).y - centre(to).y) }
      : []
  })
  const ranked = drawn.toSorted((a, b) => Number(b.isFailing) - Number(a.isFailing) || a.length - b.length)
  const calls = [...groupBy(ranked, ({ from, to }) => `${endOf(from)} ${endOf(to)}`).values()].flatMap(
    ([first]) => first ?? [],
  )
  return calls.slice(0, linksMax).map(({ from, to, isFailing, isBlocked }) => ({
    from,
    to,
    state: isFailing ? "broken" : "active",
    label: t(isBlocked ? "views>call>blockedLabel" : "views>call>label"),
    isBlocked,
    purpose: "call",
    isOnDemand: calls.length > permanentMax,
  }))
}
