// The lines of a scene. The router finds their ways, and requests travel along them.
import type { Rect } from "../rect.ts"
import { routesOf } from "../wires/router.ts"
import type { Shape } from "../wires/shape.ts"
import type { Connection, Terrain } from "../wires/terrain.ts"
import type { SceneLayout } from "./layout.ts"

export interface PodWire extends Shape {
  /** The Pod's card, or the block of tiles that it is in. */
  readonly end: Rect
}

export interface SceneWires {
  readonly toEntrance: Shape | undefined
  /** By the Pod's index in the scene. Pods that have the same end share a wire. */
  readonly toPods: ReadonlyMap<number, PodWire>
}

function terrainOf({ size, users, entrance, gauges, captions, columns, seats }: SceneLayout): Terrain {
  const cards = new Set([users, entrance, gauges, captions.perDot, captions.loss, ...seats.map(({ end }) => end)])
  return { ...size, obstacles: [...cards].filter((card) => card !== undefined), frames: columns.map(({ box }) => box) }
}

/** Every line that the run can have, so that none moves when another appears. */
export function wiresOf(layout: SceneLayout): SceneWires {
  const { users, entrance, seats } = layout
  const endOfPod = new Map(seats.map(({ pod, end }) => [pod, end]))
  const ends = [...new Set(endOfPod.values())]
  const connections = ends.map((end, i): Connection => ({
    from: "entrance",
    to: `pods ${i}`,
    start: entrance,
    end,
    heading: "down",
  }))
  if (users !== entrance)
    connections.push({ from: "users", to: "entrance", start: users, end: entrance, heading: "across" })
  const routes = routesOf(connections, terrainOf(layout))
  const wires = ends.map((end, i): PodWire => ({ points: [], ...routes[i], end }))
  return {
    toEntrance: routes[ends.length],
    toPods: new Map(
      [...endOfPod].flatMap(([pod, end]) => wires.filter((wire) => wire.end === end).map((wire) => [pod, wire])),
    ),
  }
}
