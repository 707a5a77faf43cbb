// The dots of single requests. Each is an element that the browser's compositor moves, so the page runs no code for
// the frames in between.
import type { Journey } from "../../../../worker/protocol/visits.ts"
import type { Layout } from "../layout/layout.ts"
import type { Point } from "../../../widgets/rect.ts"
import { distancesAlong } from "../../../widgets/wires/shape.ts"
import { courseOf, type Course } from "./course.ts"

const dotsMax = 90
const pixelsPerMilli = 0.26
const travelMillis = { min: 450, max: 1_100 }
const queueMillis = 150
const endMillis = { served: 220, lost: 1_100, unknown: 300 }

const at = ({ x, y }: Point): string => `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)`

const shownAt = (point: Point): Keyframe => ({ transform: at(point), opacity: 1 })

/** Waiting requests stand side by side, so that a queue is seen to grow. */
function placeInQueue({ x, y }: Point, id: number): Point {
  const place = (id * 4) % 9
  return { x: x + (place % 2 === 0 ? 1 : -1) * Math.ceil(place / 2) * 10, y: y - 6 }
}

function keyframesAlong({ points }: Course): Keyframe[] {
  const distances = distancesAlong(points)
  const length = distances.at(-1) || 1
  return points.map((point, i) => ({ ...shownAt(point), offset: (distances[i] ?? 0) / length }))
}

/** One request's element. It travels, waits as a ring if it has no outcome yet, and ends. */
class Dot {
  readonly element = document.createElement("div")
  /** The request as it was last reported. */
  journey: Journey
  #phase: "travelling" | "waiting" | "ending" = "travelling"
  #course: Course
  /** It is kept, because `getAnimations` would make the browser compute styles at once. */
  #animation: Animation | undefined
  readonly #onRemoved: () => void

  constructor(journey: Journey, course: Course, onRemoved: () => void) {
    this.journey = journey
    this.#course = course
    this.#onRemoved = onRemoved
    this.element.className = "request-dot"
    this.element.dataset["source"] = journey.source
    this.element.dataset["end"] = course.end
  }

  travel(delay: number): void {
    const length = distancesAlong(this.#course.points).at(-1) ?? 0
    const duration = Math.min(travelMillis.max, Math.max(travelMillis.min, length / pixelsPerMilli))
    this.#animate(keyframesAlong(this.#course), { duration, delay }, () => this.#settle())
  }

  update(journey: Journey): void {
    this.journey = journey
    if (this.#phase === "waiting" && journey.outcome !== "waiting") this.#settle()
  }

  /** Follows the cards to their new places. */
  reroute(layout: Layout): void {
    if (this.#phase === "ending") return
    const course = courseOf(layout, this.journey, this.journey.outcome === "served")
    // At another card, it would seem to have gone there.
    if (course?.end !== this.#course.end) return this.remove()
    if (JSON.stringify(course.points) === JSON.stringify(this.#course.points)) return
    this.#course = course
    const keyframes = this.#phase === "waiting" ? [shownAt(this.#queued)] : keyframesAlong(course)
    if (this.#animation?.effect instanceof KeyframeEffect) this.#animation.effect.setKeyframes(keyframes)
  }

  remove(): void {
    this.#animation?.cancel()
    this.element.remove()
    this.#onRemoved()
  }

  get #end(): Point {
    return this.#course.points.at(-1) ?? { x: 0, y: 0 }
  }

  get #queued(): Point {
    return placeInQueue(this.#end, this.journey.id)
  }

  /** A served request sinks into its Pod, a lost one becomes a cross, and any other waits as a ring. */
  #settle(): void {
    const { outcome } = this.journey
    const [end, queued] = [this.#end, this.#queued]
    const from = this.#phase === "waiting" ? queued : end
    this.element.dataset["outcome"] = outcome
    this.#phase = outcome === "waiting" ? "waiting" : "ending"
    if (outcome === "waiting") return this.#animate([shownAt(end), shownAt(queued)], { duration: queueMillis })
    const isLost = outcome === "lost"
    const to = isLost ? { x: queued.x + (queued.x - end.x) / 2, y: from.y - 26 } : { ...from, y: end.y + 6 }
    const keyframes = [
      shownAt(from),
      { opacity: 1, offset: isLost ? 0.6 : 0 },
      { transform: `${at(to)} scale(${isLost ? 1 : 0.3})`, opacity: 0 },
    ]
    this.#animate(keyframes, { duration: endMillis[outcome] }, () => this.remove())
  }

  /** The compositor cannot run two animations of one element, so the earlier one is cancelled. */
  #animate(keyframes: Keyframe[], timing: EffectTiming, onFinish?: () => void): void {
    this.#animation?.cancel()
    this.#animation = this.element.animate(keyframes, { ...timing, fill: "forwards" })
    if (onFinish) this.#animation.addEventListener("finish", onFinish, { once: true })
  }
}

export class Dots {
  readonly #layer: HTMLElement
  /** By the ID of the request. */
  readonly #dots = new Map<number, Dot>()
  /** The waiting requests whose card has gone. Their outcome must not set out as a new request. */
  readonly #dropped = new Set<number>()

  constructor(layer: HTMLElement) {
    this.#layer = layer
  }

  /** Starts a request's dot after `delayMillis`, or tells the one that it has of its outcome. */
  show(journey: Journey, layout: Layout, delayMillis: number): void {
    const { id, stops, outcome } = journey
    if (outcome === "waiting" ? this.#dropped.has(id) : this.#dropped.delete(id)) return
    const known = this.#dots.get(id)
    // A proxy may have tried another backend since.
    const hasMoved = known?.journey.stops.at(-1) !== stops.at(-1) && outcome !== "lost"
    if (known && !hasMoved) return known.update(journey)
    known?.remove()
    const course = courseOf(layout, journey, outcome === "served")
    if (!course || course.points.length === 0 || this.#dots.size >= dotsMax) return
    const dot: Dot = new Dot(journey, course, () => this.#dots.get(id) === dot && this.#dots.delete(id))
    const colour = layout.boxes.find((box) => box.id === course.end)?.colour
    if (colour) dot.element.style.setProperty("--identity", colour)
    this.#dots.set(id, dot)
    this.#layer.append(dot.element)
    dot.travel(delayMillis)
  }

  reroute(layout: Layout): void {
    for (const [id, dot] of this.#dots) {
      dot.reroute(layout)
      if (!this.#dots.has(id) && dot.journey.outcome === "waiting") this.#dropped.add(id)
    }
  }

  clear(): void {
    this.#dropped.clear()
    for (const dot of this.#dots.values()) dot.remove()
  }
}
