import type { Text } from "../../../../messages/format.ts"
import { world } from "../../../cluster/engine/world.ts"
import type { Target } from "../arrow-keys.ts"
import type { Painted } from "../drawn.ts"
import type { Layout } from "../layout/layout.ts"
import { groupId, type Box } from "../layout/sheet.ts"
import { describeNode } from "../machine-text.ts"
import { podSlots } from "../placement.ts"
import { inside, type Rect } from "../../../widgets/rect.ts"
import { sentences } from "../scene.ts"
import { cellOf, slotAt } from "./grid.ts"
import { gridOf } from "./layout.ts"

/** Where a Pod's square is. */
export function podRect(layout: Layout, key: string): Rect | undefined {
  const position = podSlots.positionOf(key)
  const grid = position && gridOf(layout, position.owner)
  return grid && cellOf(grid, position.slot)
}

/** The workers that are too many to have a heading, and are painted too. */
export function bareTiles(layout: Layout): readonly Target[] {
  const ids = new Set(layout.boxes.map(({ id }) => id))
  return [...layout.rects].flatMap(([id, rect]) => (gridOf(layout, id) && !ids.has(groupId(id)) ? [{ id, rect }] : []))
}

function describe(t: Text, id: string): string | undefined {
  const { pods, hosts, nodes } = world.getState()
  const [pod, host] = [pods.get(id), hosts.get(id)]
  if (!pod) return host && describeNode(t, host, nodes.get(id))
  const where = pod.node === "" ? t("pod>waits") : t("pod>on", { node: pod.node })
  return sentences(
    t("pod>spoken", { ...pod, where }),
    pod.restarts > 0 && t("pod>restarted", { count: pod.restarts }),
    pod.standIn && t("pod>standIn"),
  )
}

/** Lets the pointer and the keyboard reach what the overview paints. */
export function paintedItems(t: Text, layout: Layout): Painted {
  const tiles = bareTiles(layout)
  const podTargets = (): readonly Target[] =>
    [...podSlots.byOwner.values()].flat().flatMap((id) => {
      const rect = id === undefined ? undefined : podRect(layout, id)
      return id !== undefined && rect ? [{ id, rect }] : []
    })
  return {
    targets: () => [...tiles, ...podTargets()],
    at(point) {
      for (const [owner, keys] of podSlots.byOwner) {
        const grid = gridOf(layout, owner)
        const key = grid && keys[slotAt(grid, point) ?? -1]
        if (key !== undefined) return key
      }
      return tiles.find(({ rect }) => inside({ ...rect, height: barOf(layout, rect) }, point))?.id
    },
    boxOf(id): Box | undefined {
      const tile = tiles.find((each) => each.id === id)?.rect
      const rect = tile ? { ...tile, height: barOf(layout, tile) } : podRect(layout, id)
      return (
        rect && {
          id,
          rect,
          frame: "none",
          description: describe(t, id),
          lines: [],
          padding: { left: 0, right: 0, y: 0 },
        }
      )
    },
  }
}

/** The height of the part of a tile that stands for its node. */
const barOf = ({ memory }: Layout, { height }: Rect): number => Math.min(height, (memory.get("bar") ?? 0) + 1)
