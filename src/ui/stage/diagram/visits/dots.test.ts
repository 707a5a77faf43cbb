// @vitest-environment jsdom
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { micros } from "../../../../core/base/time.ts"
import type { Journey } from "../../../../worker/protocol/visits.ts"
import type { Layout } from "../layout/layout.ts"
import { Dots } from "./dots.ts"

const points = [
  { x: 0, y: 0 },
  { x: 0, y: 100 },
]
const layout = {
  width: 200,
  height: 200,
  boxes: [],
  folded: new Map(),
  rects: new Map([
    ["users", { x: -20, y: -20, width: 40, height: 20 }],
    ["pods/default/a", { x: -20, y: 100, width: 40, height: 20 }],
  ]),
  wires: [{ from: "users", to: "pods/default/a", purpose: "flow", points }],
} as unknown as Layout

const journey = (id: number, outcome: Journey["outcome"]): Journey => ({
  id,
  outcome,
  source: "users",
  sentAt: micros(0),
  stops: ["pods/default/a"],
})

let animations: EventTarget[]
let layer: HTMLElement
let dots: Dots
const outcomes = () =>
  [...layer.querySelectorAll<HTMLElement>("[data-source]")].map(({ dataset }) => dataset["outcome"])

beforeEach(() => {
  vi.useFakeTimers()
  animations = []
  layer = document.createElement("div")
  dots = new Dots(layer)
  Element.prototype.animate = () => {
    const animation = Object.assign(new EventTarget(), { cancel: () => undefined })
    animations.push(animation)
    return animation as unknown as Animation
  }
})
afterEach(() => {
  Reflect.deleteProperty(Element.prototype, "animate")
  vi.useRealTimers()
})

test("a served request has one animation, and the next takes its element once it has faded", () => {
  dots.show(journey(1, "served"), layout, 100)
  dots.sweep()
  expect(outcomes()).toEqual(["served"])
  vi.advanceTimersByTime(2_000)
  dots.sweep()
  expect(outcomes()).toEqual([])
  dots.show(journey(2, "served"), layout, 0)
  animations[0]?.dispatchEvent(new Event("finish"))
  expect([outcomes(), layer.children.length, animations.length]).toEqual([["served"], 1, 2])
})

test("a request without an outcome waits as a ring for as long as it takes", () => {
  dots.show(journey(1, "waiting"), layout, 0)
  animations[0]?.dispatchEvent(new Event("finish"))
  vi.advanceTimersByTime(30_000)
  dots.sweep()
  expect([outcomes(), dots.has(1)]).toEqual([["waiting"], true])
  dots.show(journey(1, "lost"), layout, 0)
  expect(outcomes()).toEqual(["lost"])
})
