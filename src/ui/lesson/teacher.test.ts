import { runInNewContext } from "node:vm"
import { beforeEach, expect, test, vi } from "vitest"
import { answerLesson } from "../../bridge/worker/lesson-reader.ts"
import type { LessonOrder } from "../../protocol/lesson.ts"
import type { PlayView } from "../../protocol/scenario.ts"
import type { Answer, Booted, Order } from "../../protocol/protocol.ts"
import { minutes } from "../../base/time.ts"
import { openCatalogue } from "../../messages/catalogue.ts"
import { connect } from "../engine/connection.ts"
import { newWorld, refuse, world } from "../engine/world.ts"
import { keeping } from "../keep/keeping.ts"
import type { Kept } from "../keep/shelf.ts"
import { settings } from "../state/settings.ts"
import { classroom } from "./classroom.ts"
import { learnt, setJourney } from "./progress.ts"
import { closeLesson, leaveOut, openLesson, resumeLesson } from "./teacher.ts"
import { readProgress } from "../../lessons/progress.ts"
import { courseFiles, libraryIn } from "../../tools/site-course.ts"

const site = courseFiles(libraryIn("lessons"))
vi.mock("../course/site-data.ts", () => ({
  loadSiteData(path: string) {
    const dataset = { json: "" }
    runInNewContext(String(site.get(path)), { document: { currentScript: { dataset } } })
    return Promise.resolve(JSON.parse(dataset.json))
  },
}))

/** The requests sent to the engine, and the lesson requests still to be answered. */
const orders: Order[] = []
const reading: (() => Promise<void>)[] = []
let hear: (answer: Answer) => void = () => undefined

openCatalogue()
vi.stubGlobal("requestAnimationFrame", () => 0)
connect({
  order(order) {
    if (order.type.startsWith("lesson/")) reading.push(() => Promise.resolve(hear(answerLesson(order as LessonOrder))))
    else if (order.type === "evaluate")
      hear({
        type: "evaluated",
        id: order.id,
        values: order.expressions.map(() => ({ value: longValue, text: longValue })),
      })
    else orders.push(order)
  },
  ask: () => undefined,
  listen: (listener) => {
    hear = listener
    return () => undefined
  },
  close: () => undefined,
})

/** Answers pending lesson requests until the promise settles. */
async function answered<T>(promise: Promise<T>): Promise<T> {
  let isOver = false
  void promise.finally(() => (isOver = true))
  while (!isOver) await (reading.shift()?.() ?? new Promise((resolve) => setImmediate(resolve)))
  return promise
}

/** A long value, like the names of all Pods in a large cluster. */
const longValue = "web-5d7f ".repeat(1_000)

const toFirstCheck = { open: 3, past: {}, guesses: {}, values: {} }
const playWith = (goal: string, state: "open" | "passed" | "failed"): PlayView =>
  ({ goals: [{ name: goal, state }], marks: [] }) as unknown as PlayView

beforeEach(() => {
  world.setState(newWorld({ type: "booted" } as Booted), true)
  keeping.setState({ id: "mine", kept: [] })
  settings.setState({ lessonOpen: false })
  setJourney("first-minutes", { cluster: "mine", walk: toFirstCheck, doneAt: 1 })
  orders.length = 0
})

test("a lesson that is closed while it is loading stays closed", async () => {
  const opening = openLesson("10-first-minutes")
  await expect.poll(() => reading).toHaveLength(1)
  closeLesson()
  await answered(opening)
  expect(classroom.getState()).toMatchObject({ lesson: undefined, preparing: false })
})

test("a lesson whose setup is refused closes instead of waiting", async () => {
  const opening = answered(openLesson("10-first-minutes", true))
  await expect.poll(() => orders).toContainEqual(expect.objectContaining({ type: "boot" }))
  world.setState(newWorld({ type: "booted" } as Booted), true)
  world.setState({ now: minutes(1) })
  await expect
    .poll(() => orders)
    .toContainEqual(expect.objectContaining({ type: "play", input: expect.objectContaining({ type: "play/start" }) }))
  refuse({ message: "There is no room." })
  await opening
  expect(classroom.getState()).toMatchObject({ lesson: undefined, preparing: false })
})

test("a lesson that resumes in a new cluster keeps the learner's answers", async () => {
  const walk = { ...toFirstCheck, past: { 2: "done" }, guesses: { back: "b" } } as const
  setJourney("first-minutes", { cluster: "deleted", walk })
  const opening = answered(openLesson("10-first-minutes"))
  await expect.poll(() => orders).toContainEqual(expect.objectContaining({ type: "boot" }))
  world.setState(newWorld({ type: "booted" } as Booted), true)
  world.setState({ now: minutes(1) })
  await expect.poll(() => orders).toContainEqual(expect.objectContaining({ type: "play" }))
  world.setState({ play: { ...playWith("replaced", "open"), status: "playing" } })
  await opening
  expect(orders).toContainEqual({ type: "play", input: { type: "play/answer", id: "back", answer: "b" } })
})

test("a lesson whose cluster is open in another tab is not restarted in this one", async () => {
  keeping.setState({ id: "another", kept: [{ id: "mine" } as Kept] })
  await answered(openLesson("10-first-minutes"))
  expect(world.getState().refused?.message).toContain("open in another tab")
  expect(learnt.getState().journeys["first-minutes"]).toMatchObject({ cluster: "mine", walk: toFirstCheck })
  expect(orders).toEqual([])
})

test("a mark that was lost when the page closed is set again when the lesson resumes", async () => {
  setJourney("first-minutes", { walk: { ...toFirstCheck, open: 8, past: { 2: "done", 5: "done" } } })
  await answered(openLesson("10-first-minutes"))
  expect(orders).toEqual([])
  world.setState({ play: { goals: [], marks: [] } as unknown as PlayView })
  world.setState({ now: minutes(2) })
  expect(orders).toEqual([{ type: "play", input: { type: "play/mark", name: "before" } }])
})

test("a goal is evaluated in any view, and failing it pauses the simulation unless the lesson is hidden", async () => {
  await answered(openLesson("10-first-minutes"))
  world.setState({ play: playWith("replaced", "failed") })
  expect(orders).toEqual([{ type: "pace", playing: false, speed: 1 }])
  settings.setState({ lessonOpen: false })
  world.setState({ play: playWith("replaced", "open") })
  world.setState({ play: playWith("replaced", "failed") })
  expect(orders).toHaveLength(1)
  world.setState({ play: playWith("replaced", "passed") })
  expect(learnt.getState().journeys["first-minutes"]?.walk.past).toEqual({ 2: "done" })
})

test("saved progress stays readable even with very long values", async () => {
  await answered(openLesson("10-first-minutes"))
  const { lesson } = classroom.getState()
  const run = lesson?.steps.findIndex(({ type }) => type === "run") ?? -1
  setJourney("first-minutes", { walk: { ...toFirstCheck, open: run + 1 } })
  if (lesson) leaveOut(lesson, run)
  await expect.poll(() => JSON.stringify(learnt.getState())).toContain("web-5d7f")
  expect(readProgress(JSON.stringify(learnt.getState()))).toHaveProperty("problems", [])
})

test("a reload resumes a repeated lesson, but not a finished one", async () => {
  closeLesson()
  expect(await answered(resumeLesson())).toBe(true)
  expect(classroom.getState().lesson?.id).toBe("first-minutes")
  const { steps = [] } = classroom.getState().lesson ?? {}
  setJourney("first-minutes", { walk: { ...toFirstCheck, open: steps.length } })
  expect(await answered(resumeLesson())).toBe(false)
  expect(classroom.getState().preparing).toBe(false)
})

test("a resuming lesson shows as loading, and does not open after the user has left it", async () => {
  closeLesson()
  const resuming = resumeLesson()
  expect(classroom.getState().preparing).toBe(true)
  closeLesson()
  expect(await answered(resuming)).toBe(false)
  expect(classroom.getState()).toMatchObject({ lesson: undefined, preparing: false })
})
