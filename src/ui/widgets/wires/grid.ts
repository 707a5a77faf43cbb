// The lines along which a wire can run past the cards, and what each step on them costs.
import { centre, sidesOf, widened, type Point, type Rect } from "../rect.ts"
import { portPitch } from "./direct.ts"
import { arrowLength } from "./shape.ts"
import { clearance, mayEnter, wireGap } from "./terrain.ts"
import type { Connection, Drawn, Ends, Segment, Terrain } from "./terrain.ts"

/** What a pixel costs, beyond the 1 that a free one does. */
const pixelCosts = {
  inCard: 400,
  nearCard: 0.2,
  onBorder: 4,
  inOwnFrame: 0.1,
  inOtherFrame: 10,
  withSameStart: -0.1,
  withSameEnd: 0.3,
  withOtherWire: 12,
}
const crossingCost = 16
/** A wire that runs down or up should enter a frame at its top or bottom. */
const sideEntryCost = 120
/** The distances from a card at which a wire may pass it. */
export const laneOffsets = { near: 3, far: arrowLength, second: arrowLength + 6 }
const frameOffset = 4

/** What it costs to run one pixel on top of another wire. */
export function sharingCost({ from, to }: Ends, other: Ends): number {
  if (other.from === from) return pixelCosts.withSameStart
  return other.to === to ? pixelCosts.withSameEnd : pixelCosts.withOtherWire
}

export type Axis = "x" | "y"

const lengthOn = { x: "width", y: "height" } as const
const otherAxis = { x: "y", y: "x" } as const

function linesOn(axis: Axis, terrain: Terrain, connections: readonly Connection[]): readonly number[] {
  const around = (rect: Rect, offsets: readonly number[]): readonly number[] =>
    offsets.flatMap((offset) => [rect[axis] - offset, rect[axis] + rect[lengthOn[axis]] + offset])
  const ends = connections.flatMap(({ start, end }) => [start, end])
  const lines = [
    ...terrain.obstacles.flatMap((rect) => around(rect, [laneOffsets.near, laneOffsets.far])),
    ...terrain.frames.flatMap((rect) => around(rect, [frameOffset])),
    ...ends.flatMap((rect) => around(rect, Object.values(laneOffsets))),
    ...ends.flatMap((rect) => [0, portPitch, -portPitch].map((offset) => centre(rect)[axis] + offset)),
  ]
  return [...new Set(lines.map(Math.round))]
    .filter((line) => line >= clearance && line <= terrain[lengthOn[axis]] - clearance)
    .toSorted((a, b) => a - b)
}

/**
 * A node is where two lines cross. It has two steps, which lead to the next node on each axis, and are numbered by
 * `stepFrom`.
 */
export class Grid {
  readonly lines: Readonly<Record<Axis, readonly number[]>>
  readonly nodeCount: number
  readonly #frames: readonly Rect[]
  readonly #pixelCosts: Float32Array
  readonly #crossings: Uint8Array
  /** The steps that cross the left or right side of a frame. */
  readonly #sideEntries = new Set<number>()
  /** For each step, the index of the innermost frame around it, or -1. */
  readonly #frameIndexes: Int16Array
  /** The wires that run along each step. */
  readonly #wires: (readonly Ends[] | undefined)[] = []

  constructor(terrain: Terrain, connections: readonly Connection[]) {
    this.lines = { x: linesOn("x", terrain, connections), y: linesOn("y", terrain, connections) }
    this.nodeCount = this.lines.x.length * this.lines.y.length
    this.#pixelCosts = new Float32Array(2 * this.nodeCount).fill(1)
    this.#crossings = new Uint8Array(2 * this.nodeCount)
    this.#frameIndexes = new Int16Array(2 * this.nodeCount).fill(-1)
    this.#wires.length = 2 * this.nodeCount
    this.#frames = terrain.frames.toSorted((a, b) => b.width * b.height - a.width * a.height)
    const raise = (area: Rect, cost: number, axes: readonly Axis[] = ["x", "y"]): void =>
      this.#forStepsIn(area, axes, (step) => (this.#pixelCosts[step] = (this.#pixelCosts[step] ?? 0) + cost))
    for (const rect of terrain.obstacles) {
      raise(widened(rect, clearance - 0.5), pixelCosts.inCard)
      raise(widened(rect, laneOffsets.far - 1), pixelCosts.nearCard)
    }
    for (const [index, frame] of this.#frames.entries()) {
      this.#forStepsIn(frame, ["x", "y"], (step) => (this.#frameIndexes[step] = index))
      for (const x of [frame.x, frame.x + frame.width])
        this.#forStepsIn({ ...frame, x, width: 0.5 }, ["x"], (step) => this.#sideEntries.add(step))
      for (const side of sidesOf(frame)) raise(widened(side, 2.5), pixelCosts.onBorder, [side.width > 0 ? "x" : "y"])
    }
  }

  /** Undefined where no lines cross. */
  nodeAt({ x, y }: Point): number | undefined {
    const [column, row] = [this.lines.x.indexOf(x), this.lines.y.indexOf(y)]
    return column < 0 || row < 0 ? undefined : row * this.lines.x.length + column
  }

  pointOf(node: number): Point {
    const { x, y } = this.lines
    return { x: x[node % x.length] ?? 0, y: y[Math.floor(node / x.length)] ?? 0 }
  }

  /** The next node on an axis. Undefined at the edge of the grid. */
  neighbourOf(node: number, axis: Axis, sign: number): number | undefined {
    const columns = this.lines.x.length
    const line = (axis === "x" ? node % columns : Math.floor(node / columns)) + sign
    return line < 0 || line >= this.lines[axis].length ? undefined : node + sign * (axis === "x" ? 1 : columns)
  }

  /** Returns a function that tells what it costs this wire to go from a node to its neighbour. */
  costsFor(connection: Connection): (node: number, neighbour: number, axis: Axis, length: number) => number {
    const frameCosts = this.#frames.map(
      (frame) => pixelCosts[mayEnter(connection, frame) ? "inOwnFrame" : "inOtherFrame"],
    )
    const isVertical = connection.heading === "down" || connection.heading === "up"
    return (node, neighbour, axis, length) => {
      const step = stepFrom(Math.min(node, neighbour), axis)
      const [frame, wires] = [this.#frameIndexes[step] ?? -1, this.#wires[step]]
      const inFrame = frame < 0 ? 0 : (frameCosts[frame] ?? 0)
      const sharing = wires ? Math.max(...wires.map((other) => sharingCost(connection, other))) : 0
      const entry = isVertical && this.#sideEntries.has(step) ? sideEntryCost : 0
      return (
        entry +
        length * ((this.#pixelCosts[step] ?? 0) + inFrame + sharing) +
        crossingCost * (this.#crossings[step] ?? 0)
      )
    }
  }

  add(wire: Drawn): void {
    for (const segment of wire.segments) for (const axis of ["x", "y"] as const) this.#addOn(axis, segment, wire)
  }

  /** Marks the steps on an axis that a segment runs along, or crosses. */
  #addOn(axis: Axis, [a, b]: Segment, wire: Ends): void {
    const other = otherAxis[axis]
    const area = {
      x: Math.min(a.x, b.x),
      y: Math.min(a.y, b.y),
      width: Math.abs(a.x - b.x),
      height: Math.abs(a.y - b.y),
    }
    if (a[other] === b[other]) {
      const band = { ...area, [other]: a[other] - wireGap, [lengthOn[other]]: 2 * wireGap }
      return this.#forStepsIn(band, [axis], (step) => (this.#wires[step] = [...(this.#wires[step] ?? []), wire]))
    }
    const [first, last] = this.#linesIn(area, other)
    for (let line = first; line < last; line++) {
      const share = ((this.lines[other][line] ?? 0) - a[other]) / (b[other] - a[other])
      const before = this.lines[axis].findLastIndex((each) => each <= a[axis] + share * (b[axis] - a[axis]))
      if (before >= 0) this.#crossings[this.#stepAt(axis, before, line)] = 1
    }
  }

  /** The index of the first line inside an area, and that after the last. */
  #linesIn(area: Rect, axis: Axis): readonly [number, number] {
    const lines = this.lines[axis]
    return [
      lines.findLastIndex((line) => line <= area[axis]) + 1,
      lines.findLastIndex((line) => line < area[axis] + area[lengthOn[axis]]) + 1,
    ]
  }

  #stepAt(axis: Axis, along: number, across: number): number {
    const [column, row] = axis === "x" ? [along, across] : [across, along]
    return stepFrom(row * this.lines.x.length + column, axis)
  }

  /** Visits the steps of which a part is inside an area. */
  #forStepsIn(area: Rect, axes: readonly Axis[], visit: (step: number) => unknown): void {
    for (const axis of axes) {
      const [[first, last], [firstAcross, lastAcross]] = [
        this.#linesIn(area, axis),
        this.#linesIn(area, otherAxis[axis]),
      ]
      for (let across = firstAcross; across < lastAcross; across++)
        for (let along = Math.max(0, first - 1); along < last; along++) visit(this.#stepAt(axis, along, across))
    }
  }
}

const stepFrom = (node: number, axis: Axis): number => 2 * node + Number(axis === "y")
