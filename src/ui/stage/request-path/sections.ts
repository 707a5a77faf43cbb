import type { PathConnection, RequestPath } from "../../../worker/protocol/request-path.ts"

/** Consecutive hops of one connection in one direction. `first` and `last` are their indexes. */
export interface Section {
  readonly first: number
  readonly last: number
  readonly connection: PathConnection
  readonly isReply: boolean
  readonly failed: boolean
}

export function sectionsOf({ hops, connections }: RequestPath): readonly Section[] {
  const sections: Section[] = []
  hops.forEach(({ connection: number, isReply, failed }, index) => {
    const connection = connections[number] as PathConnection
    const open = sections.at(-1)
    const continues = open?.connection === connection && open.isReply === isReply
    if (continues) sections.pop()
    sections.push({ first: continues ? open.first : index, last: index, connection, isReply, failed })
  })
  return sections
}

/** A failed request opens at the hop that failed, and any other at its start. */
export const openingHop = ({ outcome, hops }: RequestPath): number =>
  outcome === "failed"
    ? Math.max(
        0,
        hops.findLastIndex(({ failed, kind }) => failed || kind === "proxyNoRule"),
      )
    : 0
