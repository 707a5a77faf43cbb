import { beforeEach, expect, test, vi } from "vitest"
import { micros, seconds } from "../../../core/base/time.ts"
import type {
  WorkerResponse,
  EngineHandle,
  Frame,
  EventLogLine,
  WorkerRequest,
} from "../../../worker/protocol/protocol.ts"
import { connect } from "../../cluster/engine/connection.ts"
import { linesUpToNow, world } from "../../cluster/engine/world.ts"
import { continueHere, startDrag, endDrag, rewindTo, scrub, scrubTo, toNext, toPresent, toPrevious } from "./scrub.ts"
import { navigation } from "../../navigation/navigate.ts"
import { emptyFrameAt } from "../../cluster/fixtures/empty-views.ts"

let requests: WorkerRequest[] = []
let respond: (response: WorkerResponse) => void = () => undefined
let callbacks: (() => void)[] = []
const engine: EngineHandle = {
  send: (request) => void requests.push(request),
  requestFrame: () => undefined,
  close: () => undefined,
  listen: (listener) => ((respond = listener), () => undefined),
}

const emptyFrame: Frame = emptyFrameAt(seconds(100))
const line = (id: number, at: number): EventLogLine => ({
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
const runAnimationFrame = (): void => callbacks.splice(0).forEach((each) => each())
const playbackRequests = (): WorkerRequest[] =>
  requests.filter(({ type }) => type === "seek" || type === "fork" || type === "pace" || type === "skip")

beforeEach(() => {
  callbacks = []
  vi.stubGlobal("requestAnimationFrame", (callback: () => void) => void callbacks.push(callback))
  connect(engine)
  respond({ type: "booted", id: 0, seed: 1, epochMicros: 0, engine: "", kinds: [] })
  respond({ ...emptyFrame, lines: [line(1, 10), line(2, 50), line(3, 90)] })
  scrub.setState({ target: undefined, dragging: false, fixedScale: undefined })
  requests = []
})

test("scrubbing seeks once per animation frame, to the latest time only", () => {
  for (const second of [90, 80, 70]) scrubTo(seconds(second))
  expect(playbackRequests()).toEqual([])
  runAnimationFrame()
  expect(playbackRequests()).toEqual([{ type: "seek", at: seconds(70) }])
  runAnimationFrame()
  expect(playbackRequests()).toHaveLength(1)
})

test("the playhead stays at its target while it is dragged, and clears the target once that time is shown", () => {
  startDrag({ from: seconds(0), until: seconds(120), span: seconds(120), left: 0, right: 1 })
  scrubTo(seconds(40))
  runAnimationFrame()
  for (let i = 0; i < 3; i++) respond({ ...emptyFrame, playing: false, now: seconds(40) })
  expect(scrub.getState().target).toBe(seconds(40))
  endDrag()
  respond({ ...emptyFrame, playing: false, now: seconds(40) })
  expect(scrub.getState().target).toBeUndefined()
})

test("returning to the present resumes playback only if the simulation was playing before the rewind", () => {
  scrubTo(seconds(60))
  runAnimationFrame()
  respond({ ...emptyFrame, playing: false })
  scrubTo(seconds(40))
  runAnimationFrame()
  respond({ ...emptyFrame, playing: false, now: seconds(40) })
  toPresent()
  runAnimationFrame()
  expect(playbackRequests().slice(2)).toEqual([
    { type: "seek", at: seconds(100) },
    { type: "pace", playing: true, speed: 1 },
  ])
  respond({ ...emptyFrame, playing: false })
  requests = []
  scrubTo(seconds(40))
  runAnimationFrame()
  respond({ ...emptyFrame, playing: false, now: seconds(40) })
  toPresent()
  runAnimationFrame()
  expect(playbackRequests().map(({ type }) => type)).toEqual(["seek", "seek"])
})

test("returning to the present also resumes playback after a click in a graph", () => {
  rewindTo(seconds(40))
  respond({ ...emptyFrame, playing: false, now: seconds(40) })
  toPresent()
  runAnimationFrame()
  expect(playbackRequests().at(-1)).toEqual({ type: "pace", playing: true, speed: 1 })
})

test("previous and next seek to the timeline's marks; after the last mark, next fast-forwards to the next interesting event", () => {
  toPrevious()
  runAnimationFrame()
  respond({ ...emptyFrame, playing: false, now: seconds(90) })
  toPrevious()
  runAnimationFrame()
  respond({ ...emptyFrame, playing: false, now: seconds(50) })
  toNext()
  runAnimationFrame()
  expect(playbackRequests().map((request) => (request.type === "seek" ? request.at : 0))).toEqual([
    seconds(90),
    seconds(50),
    seconds(90),
  ])
  respond({ ...emptyFrame, playing: false, now: seconds(95) })
  toNext()
  expect(playbackRequests().at(-1)).toEqual({ type: "skip", to: "interesting" })
})

test("continuing from here forks a branch and resumes playback", () => {
  continueHere()
  expect(playbackRequests()).toEqual([{ type: "fork" }, { type: "pace", playing: true, speed: 1 }])
})

test("in the past, the event log ends at the current time, but all marks of the branch remain", () => {
  respond({ ...emptyFrame, now: seconds(50) })
  expect(linesUpToNow(world.getState()).map(({ id }) => id)).toEqual([1, 2])
  expect(world.getState().marks).toHaveLength(3)
  respond({ ...emptyFrame, now: seconds(100) })
  expect(linesUpToNow(world.getState())).toBe(world.getState().lines)
})

test("switching branches replaces the lines, and keeps the old marks for comparison", () => {
  respond({ ...emptyFrame, branch: 2, resetLines: true, lines: [line(11, 10)] })
  expect(world.getState()).toMatchObject({ branch: 2, lines: [{ id: 11 }], marks: [{ id: 11 }] })
  expect(
    world
      .getState()
      .marksByBranch.get(1)
      ?.map(({ id }) => id),
  ).toEqual([1, 2, 3])
})

test("in a lesson, rewinding stops at the end of the lesson's setup", () => {
  world.setState({ scenarioRun: { isOfLesson: true, begunAt: seconds(60), startedAt: seconds(70) } as never })
  navigation.setState({ screen: { type: "lesson", status: "open", cluster: "", lesson: {} as never } })
  scrubTo(micros(0))
  runAnimationFrame()
  navigation.setState(navigation.getInitialState())
  scrubTo(micros(0))
  runAnimationFrame()
  expect(playbackRequests()).toEqual([
    { type: "seek", at: seconds(70) },
    { type: "seek", at: 0 },
  ])
})
