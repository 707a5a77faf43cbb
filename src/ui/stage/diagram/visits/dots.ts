// The dots of single requests. Each is an element that the browser's compositor moves, so the page runs no code for
// the frames in between.
import type { Journey } from "../../../../worker/protocol/visits.ts"
import type { Layout } from "../layout/layout.ts"
import type { Point } from "../rect.ts"
import { courseOf, distancesAlong } from "./course.ts"

interface Dot {
  readonly element: HTMLElement
  readonly lastStop: string | undefined
  /** Where it ends. */
  readonly end: Point
  readonly arrival: Promise<unknown>
}

const dotsMax = 90
const pixelsPerMilli = 0.26
const travelMillis = { min: 450, max: 1_100 }
const endMillis = { served: 220, lost: 1_100, unknown: 300 }

/** The compositor cannot run two animations of one element, so the earlier one is cancelled. */
function animate(element: HTMLElement, keyframes: Keyframe[], duration: number, delay = 0): Animation {
  for (const earlier of element.getAnimations()) earlier.cancel()
  return element.animate(keyframes, { duration, delay, fill: "forwards" })
}

const at = ({ x, y }: Point): string => `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)`

/** Waiting requests stand side by side, so that a queue is seen to grow. */
function placeInQueue({ x, y }: Point, id: number): Point {
  const place = (id * 4) % 9
  return { x: x + (place % 2 === 0 ? 1 : -1) * Math.ceil(place / 2) * 10, y: y - 6 }
}

export class Dots {
  readonly #layer: HTMLElement
  /** Those whose outcome is not known yet. */
  readonly #waiting = new Map<number, Dot>()

  constructor(layer: HTMLElement) {
    this.#layer = layer
  }

  /** Starts a request's dot after `delayMillis`, or ends the one that waits. */
  show(journey: Journey, layout: Layout, delayMillis: number): void {
    const { id, stops, outcome } = journey
    const known = this.#waiting.get(id)
    this.#waiting.delete(id)
    // A proxy may have tried another backend since.
    const hasMoved = known !== undefined && known.lastStop !== stops.at(-1) && outcome !== "lost"
    if (hasMoved) known.element.remove()
    const dot = known && !hasMoved ? known : this.#launch(journey, layout, delayMillis)
    if (!dot) return
    if (outcome === "waiting") this.#waiting.set(id, dot)
    void dot.arrival.then(() => settle(dot, journey), ignoreCancellation)
  }

  clear(): void {
    this.#waiting.clear()
    this.#layer.replaceChildren()
  }

  #launch(journey: Journey, layout: Layout, delay: number): Dot | undefined {
    const course = courseOf(layout, journey, journey.outcome === "served")
    const end = course?.points.at(-1)
    if (!course || !end || this.#layer.childElementCount >= dotsMax) return undefined
    const element = this.#layer.appendChild(document.createElement("div"))
    element.className = "request-dot"
    element.dataset["source"] = journey.source
    element.dataset["end"] = course.end
    const colour = layout.boxes.find(({ id }) => id === course.end)?.colour
    if (colour) element.style.setProperty("--identity", colour)
    const distances = distancesAlong(course.points)
    const length = distances.at(-1) || 1
    const keyframes = course.points.map((point, i) => ({
      transform: at(point),
      opacity: 1,
      offset: (distances[i] ?? 0) / length,
    }))
    const duration = Math.min(travelMillis.max, Math.max(travelMillis.min, length / pixelsPerMilli))
    const { finished } = animate(element, keyframes, duration, delay)
    return { element, end, lastStop: journey.stops.at(-1), arrival: finished }
  }
}

/** A served request sinks into its Pod, a lost one becomes a cross, and any other waits as a ring. */
function settle({ element, end }: Dot, { id, outcome }: Journey): void {
  const hasWaited = element.dataset["outcome"] === "waiting"
  element.dataset["outcome"] = outcome
  const queued = placeInQueue(end, id)
  if (outcome === "waiting")
    return void animate(
      element,
      [
        { transform: at(end), opacity: 1 },
        { transform: at(queued), opacity: 1 },
      ],
      150,
    )
  const from = hasWaited ? queued : end
  const to = outcome === "lost" ? { x: queued.x + (queued.x - end.x) / 2, y: from.y - 26 } : { ...from, y: end.y + 6 }
  const keyframes = [
    { transform: at(from), opacity: 1 },
    { opacity: 1, offset: outcome === "lost" ? 0.6 : 0 },
    { transform: `${at(to)} scale(${outcome === "lost" ? 1 : 0.3})`, opacity: 0 },
  ]
  const { finished } = animate(element, keyframes, endMillis[outcome])
  void finished.then(() => element.remove(), ignoreCancellation)
}

function ignoreCancellation(): void {}
