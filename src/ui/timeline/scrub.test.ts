import { beforeEach, expect, test, vi } from "vitest"
import { micros, seconds } from "../../base/time.ts"
import type { Answer, EngineHandle, Frame, Line, Order } from "../../protocol/protocol.ts"
import { connect } from "../engine/connection.ts"
import { linesUpToNow, world } from "../engine/world.ts"
import { continueHere, grasp, letGo, scrub, scrubTo, toNext, toPresent, toPrevious } from "./scrub.ts"

let orders: Order[] = []
let tell: (answer: Answer) => void = () => undefined
let pictures: (() => void)[] = []
const engine: EngineHandle = {
  order: (order) => void orders.push(order),
  ask: () => undefined,
  close: () => undefined,
  listen: (listener) => ((tell = listener), () => undefined),
}

const still: Frame = {
  type: "frame",
  now: seconds(100),
  playing: true,
  skipping: false,
  reached: 1,
  eventsHandled: 1,
  branch: 1,
  end: seconds(100),
  retold: false,
  timeline: undefined,
  traffic: undefined,
  play: undefined,
  hosts: [],
  nodes: [],
  pods: [],
  resources: [],
  objects: [],
  hops: [],
  lines: [],
  gone: [],
  following: { on: false, factor: 0, until: micros(0) },
}
const line = (id: number, at: number): Line => ({
  id,
  at: seconds(at),
  event: 0,
  say: "",
  about: {},
  subject: "",
  tone: "normal",
  interesting: true,
})
/** Runs the pending animation frame callbacks. */
const picture = (): void => pictures.splice(0).forEach((each) => each())
const timely = (): Order[] =>
  orders.filter(({ type }) => type === "seek" || type === "fork" || type === "pace" || type === "skip")

beforeEach(() => {
  pictures = []
  vi.stubGlobal("requestAnimationFrame", (callback: () => void) => void pictures.push(callback))
  connect(engine)
  tell({ type: "booted", seed: 1, epochMicros: 0, engine: "", kinds: [] })
  tell({ ...still, lines: [line(1, 10), line(2, 50), line(3, 90)] })
  scrub.setState({ moment: undefined, dragging: false, held: undefined })
  orders = []
})

test("scrubbing seeks once per animation frame, to the latest time only", () => {
  for (const second of [90, 80, 70]) scrubTo(seconds(second))
  expect(timely()).toEqual([])
  picture()
  expect(timely()).toEqual([{ type: "seek", at: seconds(70) }])
  picture()
  expect(timely()).toHaveLength(1)
})

test("the playhead stays at its target until that time is shown, and while it is held", () => {
  grasp(seconds(120))
  scrubTo(seconds(40))
  picture()
  for (let i = 0; i < 3; i++) tell({ ...still, playing: false, now: seconds(40) })
  expect(scrub.getState().moment).toBe(seconds(40))
  letGo()
  tell({ ...still, playing: false, now: seconds(40) })
  expect(scrub.getState().moment).toBeUndefined()
})

test("returning to the present resumes playback only if it was playing before", () => {
  scrubTo(seconds(60))
  picture()
  tell({ ...still, playing: false })
  scrubTo(seconds(40))
  picture()
  tell({ ...still, playing: false, now: seconds(40) })
  toPresent()
  picture()
  expect(timely().slice(2)).toEqual([
    { type: "seek", at: seconds(100) },
    { type: "pace", playing: true, speed: 1 },
  ])
  tell({ ...still, playing: false })
  orders = []
  scrubTo(seconds(40))
  picture()
  tell({ ...still, playing: false, now: seconds(40) })
  toPresent()
  picture()
  expect(timely().map(({ type }) => type)).toEqual(["seek", "seek"])
})

test("previous and next seek to marks in the past; after the last mark, next skips ahead", () => {
  toPrevious()
  picture()
  tell({ ...still, playing: false, now: seconds(90) })
  toPrevious()
  picture()
  tell({ ...still, playing: false, now: seconds(50) })
  toNext()
  picture()
  expect(timely().map((order) => (order.type === "seek" ? order.at : 0))).toEqual([
    seconds(90),
    seconds(50),
    seconds(90),
  ])
  tell({ ...still, playing: false, now: seconds(95) })
  toNext()
  expect(timely().at(-1)).toEqual({ type: "skip", to: "interesting" })
})

test("continuing from here forks a branch and resumes playback", () => {
  continueHere()
  expect(timely()).toEqual([{ type: "fork" }, { type: "pace", playing: true, speed: 1 }])
})

test("in the past, the event log ends at the current time, but all marks of the branch remain", () => {
  tell({ ...still, now: seconds(50) })
  expect(linesUpToNow(world.getState()).map(({ id }) => id)).toEqual([1, 2])
  expect(world.getState().marks).toHaveLength(3)
  tell({ ...still, now: seconds(100) })
  expect(linesUpToNow(world.getState())).toBe(world.getState().lines)
})

test("switching branches replaces the lines, and keeps the old marks for comparison", () => {
  tell({ ...still, branch: 2, retold: true, lines: [line(11, 10)] })
  expect(world.getState()).toMatchObject({ branch: 2, lines: [{ id: 11 }], marks: [{ id: 11 }] })
  expect(
    world
      .getState()
      .marksElsewhere.get(1)
      ?.map(({ id }) => id),
  ).toEqual([1, 2, 3])
})
