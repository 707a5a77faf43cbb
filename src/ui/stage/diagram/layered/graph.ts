import { groupBy } from "../../../../core/base/group.ts"
import type { Link } from "../layout/wire.ts"

export interface GraphNode {
  readonly id: string
  /** The band that it stands in, such as a namespace. */
  readonly area?: string | undefined
  /** It stands in the first rank, and outside its area's frame. */
  readonly isEntrance?: boolean | undefined
}

export interface GraphLink {
  readonly from: string
  readonly to: string
  /** Whether its arrow points back, as from an owner to the Pods at its left. */
  readonly isReversed?: boolean | undefined
}

/** Nodes and the links between them. Layouts remember their work by its identity, so it must not change. */
export interface Graph<L extends GraphLink = DrawnLink> {
  readonly nodes: readonly GraphNode[]
  readonly links: readonly L[]
  /** Whether the nodes keep their order within a rank, even if lines then cross. */
  readonly keepsOrder?: boolean
}

/** The wire may end at a card inside the node, such as the Service of an open workload. */
export interface DrawnLink extends GraphLink {
  readonly wire: Link
}

/** The parts that no link and no area joins, in the order of their first nodes. */
export function componentsOf<L extends GraphLink>(graph: Graph<L>): readonly Graph<L>[] {
  const { nodes, links } = graph
  const roots = new Map(nodes.map(({ id }) => [id, id]))
  const rootOf = (id: string): string => {
    const above = roots.get(id) ?? id
    return above === id ? id : rootOf(above)
  }
  const join = (a: string, b: string): void => void roots.set(rootOf(b), rootOf(a))
  for (const { from, to } of links) join(from, to)
  for (const [area, members] of groupBy(nodes, (node) => node.area ?? ""))
    if (area !== "") for (const { id } of members) join(members[0]?.id ?? id, id)
  // Entrances share the first rank. Side by side, one way in would seem to lead on to the next.
  const entrances = nodes.filter(({ isEntrance }) => isEntrance)
  for (const { id } of entrances) join(entrances[0]?.id ?? id, id)
  const linksOf = groupBy(links, ({ from }) => rootOf(from))
  return [...groupBy(nodes, ({ id }) => rootOf(id))].map(([root, own]) => ({
    ...graph,
    nodes: own,
    links: linksOf.get(root) ?? [],
  }))
}
