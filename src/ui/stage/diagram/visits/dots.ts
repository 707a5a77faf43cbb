// The dots of single requests. Each is an element that the browser's compositor moves, so the page runs no code for
// the frames in between. The start and the end of an animation each cost the page a frame of its own. A request that is
// known to be served therefore has one animation for its delay, its travel and its end, and is removed with the next
// update from the engine, before that animation finishes.
import type { Journey } from "../../../../worker/protocol/visits.ts"
import type { Layout } from "../layout/layout.ts"
import type { Point } from "../../../widgets/rect.ts"
import { distancesAlong } from "../../../widgets/wires/shape.ts"
import { courseOf, type Course } from "./course.ts"

const dotsMax = 90
const pixelsPerMilli = 0.26
const travelMillis = { min: 450, max: 1_100 }
const bounceHeight = 26
const queueMillis = 150
const endMillis = { served: 220, lost: 1_100, unknown: 300 }
/** How long an invisible dot waits to be swept away, before it removes itself. */
const lingerMillis = 700

/** The time of the current frame. An animation that started later than that would be invisible in it. */
const frameTime = (): CSSNumberish | null => (document.timeline as DocumentTimeline | undefined)?.currentTime ?? null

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

const sunkAt = ({ x, y }: Point): Keyframe => ({ transform: `${at({ x, y: y + 6 })} scale(0.3)`, opacity: 0 })

/** The milliseconds after a dot's creation at which it sets out, arrives and has faded. */
interface Timetable {
  readonly leaves: number
  readonly arrives: number
  readonly fades: number
}

function keyframesOfVisit(course: Course, { leaves, arrives, fades }: Timetable): Keyframe[] {
  const duration = fades + lingerMillis
  const [start = { x: 0, y: 0 }] = course.points
  const hidden: Keyframe = { transform: at(start), opacity: 0 }
  const sunk = sunkAt(course.points.at(-1) ?? start)
  return [
    { ...hidden, offset: 0 },
    { ...hidden, offset: leaves / duration },
    ...keyframesAlong(course).map((each) => ({
      ...each,
      offset: (leaves + (each.offset ?? 0) * (arrives - leaves)) / duration,
    })),
    { ...sunk, offset: fades / duration },
    { ...sunk, offset: 1 },
  ]
}

/** One request's element. It travels, waits as a ring if it has no outcome yet, and ends. A visit is all that in one. */
class Dot {
  readonly element: HTMLElement
  /** The request as it was last reported. */
  journey: Journey
  #phase: "travelling" | "visiting" | "waiting" | "ending" | "removed" = "travelling"
  #course: Course
  /** It is kept, because `getAnimations` would make the browser compute styles at once. */
  #animation: Animation | undefined
  #timetable: Timetable = { leaves: 0, arrives: 0, fades: 0 }
  readonly #createdAt = performance.now()
  readonly #onRemoved: () => void

  constructor(element: HTMLElement, journey: Journey, course: Course, onRemoved: () => void) {
    this.element = element
    this.journey = journey
    this.#course = course
    this.#onRemoved = onRemoved
    this.element.dataset["source"] = journey.source
    this.element.dataset["end"] = course.end
  }

  travel(delay: number): void {
    const length = distancesAlong(this.#course.points).at(-1) ?? 0
    const duration = Math.min(travelMillis.max, Math.max(travelMillis.min, length / pixelsPerMilli))
    this.#timetable = { leaves: delay, arrives: delay + duration, fades: delay + duration + endMillis.served }
    if (this.journey.outcome === "served") this.#visit()
    else this.#animate(keyframesAlong(this.#course), { duration, delay }, () => this.#settle())
  }

  get hasFaded(): boolean {
    return this.#phase === "visiting" && performance.now() - this.#createdAt > this.#timetable.fades
  }

  update(journey: Journey): void {
    this.journey = journey
    if (this.#phase === "waiting" && journey.outcome !== "waiting") this.#settle()
    else if (this.#phase === "travelling" && journey.outcome === "served") this.#visit()
  }

  /** Follows the cards to their new places. */
  reroute(layout: Layout): void {
    if (this.#phase === "ending") return
    const course = courseOf(layout, this.journey, this.journey.outcome === "served")
    // At another card, it would seem to have gone there.
    if (course?.end !== this.#course.end) return this.remove()
    if (JSON.stringify(course.points) === JSON.stringify(this.#course.points)) return
    this.#course = course
    const travel = this.#phase === "visiting" ? keyframesOfVisit(course, this.#timetable) : keyframesAlong(course)
    const keyframes = this.#phase === "waiting" ? [shownAt(this.#queued)] : travel
    if (this.#animation?.effect instanceof KeyframeEffect) this.#animation.effect.setKeyframes(keyframes)
  }

  remove(): void {
    // A finish event may still be queued, by when another dot has the element.
    if (this.#phase === "removed") return
    this.#phase = "removed"
    this.#animation?.cancel()
    for (const name of ["source", "end", "outcome"]) delete this.element.dataset[name]
    this.#onRemoved()
  }

  get #end(): Point {
    return this.#course.points.at(-1) ?? { x: 0, y: 0 }
  }

  get #queued(): Point {
    return placeInQueue(this.#end, this.journey.id)
  }

  /** Shows the whole way of a served request, or the rest of it. */
  #visit(): void {
    this.#phase = "visiting"
    this.element.dataset["outcome"] = "served"
    const timing = { duration: this.#timetable.fades + lingerMillis }
    this.#animate(keyframesOfVisit(this.#course, this.#timetable), timing, () => this.remove())
  }

  /** A served request sinks into its Pod, a lost one becomes a cross, and any other waits as a ring. */
  #settle(): void {
    if (this.#phase === "removed") return
    const { outcome } = this.journey
    const [end, queued] = [this.#end, this.#queued]
    const from = this.#phase === "waiting" ? queued : end
    this.element.dataset["outcome"] = outcome
    this.#phase = outcome === "waiting" ? "waiting" : "ending"
    if (outcome === "waiting") return this.#animate([shownAt(end), shownAt(queued)], { duration: queueMillis })
    const isLost = outcome === "lost"
    // A cross bounces back the way it came. Where that way is short or level, it would land on a card's text.
    const fall = end.y - (this.#course.lastLeg[0]?.y ?? end.y)
    const bounces = isLost && fall > bounceHeight
    const bounced = bounces ? { x: queued.x + (queued.x - end.x) / 2, y: from.y - bounceHeight } : from
    const to = isLost ? bounced : { ...from, y: end.y + 6 }
    const keyframes = [
      shownAt(from),
      { opacity: 1, offset: bounces ? 0.6 : 0 },
      { transform: `${at(to)} scale(${bounces ? 1 : 0.3})`, opacity: 0 },
    ]
    this.#animate(keyframes, { duration: endMillis[outcome] }, () => this.remove())
  }

  /** The compositor cannot run two animations of one element, so the earlier one is cancelled. */
  #animate(keyframes: Keyframe[], timing: EffectTiming, onFinish?: () => void): void {
    this.#animation?.cancel()
    this.#animation = this.element.animate(keyframes, { ...timing, fill: "forwards" })
    // Without a start time, the page would draw further frames to get one from the compositor.
    this.#animation.startTime = this.#phase === "visiting" ? this.#createdAt : frameTime()
    if (onFinish) this.#animation.addEventListener("finish", onFinish, { once: true })
  }
}

export class Dots {
  readonly #layer: HTMLElement
  /** By the ID of the request. */
  readonly #dots = new Map<number, Dot>()
  /** The waiting requests whose card has gone. Their outcome must not set out as a new request. */
  readonly #dropped = new Set<number>()
  /**
   * The invisible elements of removed dots. Inserting a new one makes the browser check the page's `:has()` rules
   * again, which takes longer than all else that a dot costs.
   */
  readonly #spare: HTMLElement[] = []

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
    const element = this.#spare.pop() ?? this.#newElement()
    const dot = new Dot(element, journey, course, () => {
      this.#dots.delete(id)
      this.#spare.push(element)
    })
    const colour = layout.boxes.find((box) => box.id === course.end)?.colour
    element.style.setProperty("--identity", colour ?? "")
    this.#dots.set(id, dot)
    dot.travel(delayMillis)
  }

  #newElement(): HTMLElement {
    const element = document.createElement("div")
    element.className = "request-dot"
    return this.#layer.appendChild(element)
  }

  has(id: number): boolean {
    return this.#dots.has(id) || this.#dropped.has(id)
  }

  /** Removes the dots that can no longer be seen. */
  sweep(): void {
    for (const dot of this.#dots.values()) if (dot.hasFaded) dot.remove()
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
    for (const element of this.#spare.splice(0)) element.remove()
  }
}
