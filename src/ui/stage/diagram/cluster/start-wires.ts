// A workload's arrow rises to each Pod that it has just started.
import type { Slot } from "../../../../worker/protocol/diagram.ts"
import type { Box, Sheet } from "../layout/sheet.ts"
import { textWidth } from "../layout/text-width.ts"
import { arrowLength, labelSize, type Wire } from "../layout/wire.ts"
import { centre, type Point, type Rect } from "../rect.ts"
import { withRole, type ClusterFacts } from "./facts.ts"
import { floorId, isPod } from "./request-wires.ts"

/** More arrows than this are drawn only while their workload is in focus. */
const startsMax = 4
/** From a Pod's right edge to an arrow that points at its bottom, and to the lane that passes the Pods below it. */
const offsets = { inside: -30, lane: 6 }

const bottomOf = ({ y, height }: Rect): number => y + height

function routeOf({ rects, boxes }: Sheet, from: Rect, pod: Box): readonly Point[] {
  const { rect, parent } = pod
  const start = { x: centre(from).x, y: from.y }
  const neighbours = boxes.filter((box) => isPod(box.id) && box.parent === parent).map((box) => box.rect)
  const floor = rects.get(floorId)?.y ?? Infinity
  const lowest = Math.max(...neighbours.map(bottomOf)) + arrowLength
  // A Pod without a node waits below the floor.
  const y = Math.min(from.y, floor < from.y && floor > rect.y ? floor : lowest)
  const right = rect.x + rect.width
  const isCovered = neighbours.some((each) => each.y > rect.y && each.x < right && rect.x < each.x + each.width)
  if (!isCovered) return [start, { x: right + offsets.inside, y }, { x: right + offsets.inside, y: bottomOf(rect) }]
  const turn = { x: right + offsets.lane, y: centre(rect).y }
  return [start, { x: turn.x, y }, turn, { ...turn, x: right - 2 }]
}

function wiresOf(sheet: Sheet, workload: string, slots: readonly Slot[]): readonly Wire[] {
  const { t, rects, boxes } = sheet
  const from = rects.get(workload)
  if (!from) return []
  const started = slots.flatMap(({ pod, isLatest, look }) => {
    const box = isLatest && boxes.find(({ id }) => id === pod)
    return box && bottomOf(box.rect) < from.y ? { box, look, points: routeOf(sheet, from, box) } : []
  })
  const isStarting = started.some(({ look }) => look !== "ready")
  const label = t(isStarting ? "views>slots>starts" : "views>slots>started", { count: started.length })
  // The words stand on the side that the arrows do not take, or else above where they part.
  const middle = centre(from).x
  const sides = new Set(started.map(({ points }) => Math.sign((points[1]?.x ?? 0) - middle)))
  const side = sides.has(1) ? (sides.has(-1) ? 0 : -1) : 1
  const room = from.y - Math.max(...started.map(({ points }) => points[1]?.y ?? 0))
  const half = textWidth(label, labelSize) / 2
  const labelAt = {
    x: Math.max(half, Math.min(sheet.pane.width - half, middle + side * (half + 10))),
    y: from.y - (side === 0 ? room / 2 : 10),
  }
  return started.map(({ box, points }, i) => ({
    from: workload,
    to: box.id,
    purpose: "control",
    state: "inactive",
    isVertical: true,
    colour: box.colour,
    points,
    // The last wire is drawn over the others.
    ...(i === started.length - 1 && room > labelSize + 4 && { label, labelAt }),
  }))
}

export function startWires(sheet: Sheet, facts: ClusterFacts): readonly Wire[] {
  const wires = withRole(facts, "workload").flatMap(({ object }) => wiresOf(sheet, object.key, object.slots ?? []))
  return wires.map((wire) => ({ ...wire, isOnDemand: wires.length > startsMax }))
}
