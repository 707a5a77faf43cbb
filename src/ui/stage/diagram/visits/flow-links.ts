// Which card passes requests to which. A stop that is not drawn is bridged: with its Service hidden, a source is linked
// to the Pods themselves.
import { groupBy } from "../../../../core/base/group.ts"
import type { GraphEdge, ObjectGraph } from "../../../../worker/protocol/diagram.ts"
import type { Visits } from "../../../../worker/protocol/visits.ts"

export type FlowLink = Pick<GraphEdge, "from" | "to" | "state">

export const noVisits: Visits = { sources: [], entrances: [] }

/** The links between all stops, whether or not they are drawn. */
export function allLinks({ sources, entrances }: Visits, { edges }: Pick<ObjectGraph, "edges">): readonly FlowLink[] {
  const ofWays = sources.flatMap(({ id, way }) =>
    way.flatMap((stage, i) => (way[i - 1] ?? [id]).flatMap((from) => stage.map((to) => ({ from, to })))),
  )
  const isInUse = (id: string): boolean => ofWays.some(({ to }) => to === id)
  const ofUnused = entrances.flatMap((entrance): FlowLink | [] => {
    const { id: from, type } = entrance
    if (isInUse(from) || type === "node-port") return []
    if (type === "tunnel") return { from, to: entrance.pod, state: "active" }
    return { from, to: entrance.service, state: entrance.address ? "active" : "inactive" }
  })
  return [
    ...ofWays.map((link): FlowLink => ({ ...link, state: "active" })),
    ...ofUnused,
    ...edges.filter(({ type }) => type === "routes" || type === "selects"),
  ]
}

/** The links between the drawn stops. Only a way that requests can take leads through hidden ones. */
export function drawnLinks(links: readonly FlowLink[], isDrawn: (id: string) => boolean): readonly FlowLink[] {
  const leaving = groupBy(links, ({ from }) => from)
  const found = new Map<string, FlowLink>()
  const follow = (from: string, { to, state }: FlowLink, passed: readonly string[]): void => {
    if (isDrawn(to)) return void found.set(`${from} ${to}`, { from, to, state })
    if (state !== "active" || passed.includes(to)) return
    for (const next of leaving.get(to) ?? []) if (next.state === "active") follow(from, next, [...passed, to])
  }
  for (const link of links) if (isDrawn(link.from)) follow(link.from, link, [])
  return [...found.values()]
}

/** Every stop that the sources' requests can reach. */
export function reachedBy({ sources }: Pick<Visits, "sources">, links: readonly FlowLink[]): ReadonlySet<string> {
  const leaving = groupBy(links, ({ from }) => from)
  const reached = new Set(sources.map(({ id }) => id))
  for (const stop of reached) for (const { to } of leaving.get(stop) ?? []) reached.add(to)
  return reached
}
