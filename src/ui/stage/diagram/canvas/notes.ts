// Finds places for a lesson's button and callouts that cover no card.
import { textSizeMin } from "../layout/density.ts"
import { freePlace } from "../layout/free-place.ts"
import { textWidth } from "../layout/text-width.ts"
import { typeset } from "../layout/typeset.ts"
import { phrase, row, text } from "../layout/content.ts"
import { contains, sidesOf, type Rect } from "../../../widgets/rect.ts"
import { routesOf } from "../../../widgets/wires/router.ts"
import type { Segment } from "../../../widgets/wires/terrain.ts"
import type { Shape } from "../../../widgets/wires/shape.ts"
import type { Geometry } from "./geometry.ts"

export interface Note {
  readonly type: "action" | "callout"
  readonly text: string
  readonly target: Rect
}

interface Placement extends Note {
  readonly rect: Rect
  readonly lines: readonly string[]
}

export interface PlacedNote extends Placement {
  /** The line from it to its target. */
  readonly leader: Shape
}

/** The height that a view leaves free below itself while it has callouts. */
export const calloutBandHeight = 36
export const calloutLineHeight = 18
const calloutPadding = { x: 9, y: 4 }
const action = { height: 28, padding: 26 }
/** A button that is further from its card would not seem to belong to it. The lesson's text has the same button. */
const actionDistanceMax = 90

/** How far from its card a note goes in order to cross no border. */
const detourMax = 32

const distance = (a: Rect, b: Rect): number =>
  Math.max(0, a.x - b.x - b.width, b.x - a.x - a.width) + Math.max(0, a.y - b.y - b.height, b.y - a.y - a.height)

function shapesOf({ type, text: words }: Note, widthMax: number): readonly Pick<Placement, "rect" | "lines">[] {
  if (type === "action") {
    const width = textWidth(words, textSizeMin, "bold") + action.padding
    return [{ rect: { x: 0, y: 0, width, height: action.height }, lines: [words] }]
  }
  return [340, 220, 150, widthMax - 12].map((limit) => {
    const lines = typeset([row(phrase(text(words, "label", textSizeMin)))], limit - 2 * calloutPadding.x).map(
      ({ phrases }) =>
        phrases.flatMap(({ spans }) => spans.map((span) => (span.type === "text" ? span.text : ""))).join(" "),
    )
    const width = Math.max(...lines.map((line) => textWidth(line, textSizeMin, "bold"))) + 2 * calloutPadding.x
    return { rect: { x: 0, y: 0, width, height: lines.length * calloutLineHeight + 2 * calloutPadding.y }, lines }
  })
}

function nearestPlace(note: Note, taken: readonly Rect[], bounds: Rect): Placement | undefined {
  // Distances that differ by a few pixels count as equal, and the first shape then wins.
  const rank = ({ rect }: Placement): number => Math.floor(distance(rect, note.target) / 24)
  return shapesOf(note, bounds.width)
    .flatMap(({ rect, lines }): Placement[] => {
      const place = freePlace(note.target, rect, taken, bounds)
      return place ? [{ ...note, lines, rect: { ...rect, ...place } }] : []
    })
    .toSorted((a, b) => rank(a) - rank(b))[0]
}

interface Surroundings {
  readonly covered: readonly Rect[]
  readonly lines: readonly Rect[]
  readonly frames: readonly Rect[]
  readonly bounds: Rect
}

function leaderOf({ rect, target }: Placement, { covered, lines, frames, bounds }: Surroundings): Shape {
  // The router's coordinates start at 0, and a note may stand above or beside the view.
  const inBounds = (each: Rect): Rect => ({
    ...each,
    x: Math.round(each.x - bounds.x),
    y: Math.round(each.y - bounds.y),
  })
  const obstacles = [...covered.filter((each) => !contains(each, target)), target].map(inBounds)
  const segments = lines
    .filter(({ width, height }) => width === 0 || height === 0)
    .map(inBounds)
    .map(({ x, y, width, height }): Segment => [
      { x, y },
      { x: x + width, y: y + height },
    ])
  const connection = { from: "note", to: "target", start: inBounds(rect), end: inBounds(target) }
  const [route] = routesOf(
    [connection],
    { width: bounds.width, height: bounds.height, obstacles, frames: frames.map(inBounds) },
    [{ from: "", to: "", segments }],
  )
  return { points: route?.points.map(({ x, y }) => ({ x: x + bounds.x, y: y + bounds.y })) ?? [] }
}

/** Puts each note as near to its target as it can be within `bounds`. One that finds no place is left out. */
export function placeNotes(
  notes: readonly Note[],
  { obstacles, wires, frames }: Geometry,
  bounds: Rect,
): readonly PlacedNote[] {
  const lines = [...frames.flatMap(sidesOf), ...wires]
  const placed: Placement[] = []
  for (const note of notes) {
    const taken = [...obstacles, ...placed.map(({ rect }) => rect)]
    const clear = nearestPlace(note, [...taken, ...lines], bounds)
    const best =
      clear && distance(clear.rect, note.target) <= detourMax
        ? clear
        : (nearestPlace(note, [...taken, ...wires], bounds) ?? nearestPlace(note, taken, bounds))
    if (best && (note.type === "callout" || distance(best.rect, note.target) <= actionDistanceMax)) placed.push(best)
  }
  const covered = [...obstacles, ...placed.map(({ rect }) => rect)]
  return placed.map((note) => ({ ...note, leader: leaderOf(note, { covered, lines, frames, bounds }) }))
}
