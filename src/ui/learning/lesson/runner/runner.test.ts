import { runInNewContext } from "node:vm"
import { beforeEach, expect, test, vi } from "vitest"
import { handleLessonRequest } from "../../../../worker/session/lesson-reader.ts"
import type { LessonRequest } from "../../../../worker/protocol/lesson.ts"
import type { ScenarioRunView } from "../../../../worker/protocol/scenario.ts"
import type { WorkerResponse, Booted, WorkerRequest } from "../../../../worker/protocol/protocol.ts"
import { minutes } from "../../../../core/base/time.ts"
import { openCatalogue } from "../../../../messages/catalogue.ts"
import { connect } from "../../../cluster/engine/connection.ts"
import { refuse, world, resetWorld } from "../../../cluster/engine/world.ts"
import { progressStore, setLessonRecord } from "../../course/progress.ts"
import { readProgress } from "../../../../teaching/lessons/progress.ts"
import { readLibrary } from "../../../../teaching/lessons/read/library.ts"
import { readArchive } from "../../../../tooling/archive/store.ts"
import { courseFiles } from "../../../../tooling/site/course.ts"
import { skipStep, submitPrediction } from "./step-actions.ts"
import { watch } from "./watch.ts"
import { FakeBrowser } from "../../../cluster/fixtures/fake-browser.ts"
import { isUnfinished } from "./route.ts"
import { courseHome } from "../../../navigation/destination.ts"
import { openCourseHome } from "../../../navigation/links.ts"
import { currentScreen, isNavigating, navigate, navigation, setRouter } from "../../../navigation/navigate.ts"
import { lessonOn } from "../../../navigation/screen.ts"
import { waitUntil } from "../../../platform/wait-until.ts"
import { routes } from "../../../app/routes/routes.ts"
import { currentCluster } from "../../../cluster/saving/current-cluster.ts"
import { setPreference } from "../../../view-state/settings.ts"
import { finishStep } from "../../../../teaching/lessons/lesson-state.ts"
import { lessonStore } from "../lesson-store.ts"
import { advance, continueTo } from "./advance.ts"

const firstLessons = Object.entries(readArchive("lessons")[0]!.content).flatMap(([id, files]) =>
  Object.entries(files).map(([name, text]) => [`10-${id}/${name}`, text]),
)
const site = courseFiles(readLibrary(Object.fromEntries(firstLessons)))
vi.mock("../../../platform/site-data.ts", () => ({
  loadSiteData(path: string) {
    const dataset = { json: "" }
    runInNewContext(String(site.get(path)), { document: { currentScript: { dataset } } })
    return Promise.resolve(JSON.parse(dataset.json))
  },
}))

/**
 * `requests` collects the requests sent to the fake engine. Lesson requests go to `reading` instead, as functions that
 * answer them.
 */
const requests: WorkerRequest[] = []
const reading: (() => Promise<void>)[] = []
let respond: (answer: WorkerResponse) => void = () => undefined

openCatalogue()
const browser = new FakeBrowser()
setRouter(routes)
setPreference("coach", false)
connect({
  send(request) {
    if (request.type.startsWith("lesson/"))
      reading.push(() => Promise.resolve(respond(handleLessonRequest(request as LessonRequest))))
    else if (request.type === "evaluate")
      respond({
        type: "evaluated",
        id: request.id,
        values: request.expressions.map(() => ({ value: longValue, text: longValue })),
      })
    else if (request.type === "save")
      respond({ type: "refused", id: request.id, why: { say: "world/over", about: {} }, unopened: true })
    else requests.push(request)
  },
  requestFrame: () => undefined,
  listen: (listener) => {
    respond = listener
    return () => undefined
  },
  close: () => undefined,
})

/** Answers pending lesson requests until the promise settles. */
async function answered<T>(promise: Promise<T>): Promise<T> {
  let isSettled = false
  void promise.finally(() => (isSettled = true))
  while (!isSettled) await (reading.shift()?.() ?? new Promise((resolve) => setImmediate(resolve)))
  return promise
}

const open = (restart = false) => answered(navigate({ type: "lesson", id: "first-minutes", restart }))

async function answerBoot() {
  const { id } = await vi.waitUntil(() => requests.find((request) => request.type === "boot"))
  respond({ type: "booted", id } as Booted)
}

/** A long value, like the names of all Pods in a large cluster. */
const longValue = "web-5d7f ".repeat(1_000)

const toFirstCheck = { open: 3, past: {}, guesses: {}, values: {} }
const runWith = (goal: string, state: "open" | "passed" | "failed"): ScenarioRunView =>
  ({ goals: [{ name: goal, state }], marks: [] }) as unknown as ScenarioRunView

beforeEach(() => {
  navigation.setState(navigation.getInitialState())
  browser.locks.clear()
  resetWorld({ type: "booted", runs: "lesson" } as Booted)
  currentCluster.setState({ id: "mine" })
  setLessonRecord("first-minutes", { cluster: "mine", walk: toFirstCheck, doneAt: 1 })
  requests.length = 0
})

test("a lesson that is closed while it is loading stays closed", async () => {
  const opening = navigate({ type: "lesson", id: "first-minutes" })
  await expect.poll(() => reading, { timeout: 30_000 }).toHaveLength(1)
  openCourseHome()
  await answered(opening)
  expect(currentScreen()).toMatchObject(courseHome)
})

test("a lesson whose setup is refused closes instead of waiting", async () => {
  const opening = open(true)
  await answerBoot()
  world.setState({ now: minutes(1) })
  await expect
    .poll(() => requests)
    .toContainEqual(expect.objectContaining({ type: "play", input: expect.objectContaining({ type: "play/start" }) }))
  refuse({ message: "There is no room." })
  await opening
  expect(currentScreen()).toMatchObject(courseHome)
})

test("a lesson that resumes in a new cluster keeps the learner's answers", async () => {
  const walk = { ...toFirstCheck, past: { 2: "done" }, guesses: { back: "b" } } as const
  setLessonRecord("first-minutes", { cluster: "deleted", walk })
  const opening = open()
  await answerBoot()
  world.setState({ now: minutes(1) })
  await expect.poll(() => requests).toContainEqual(expect.objectContaining({ type: "play" }))
  world.setState({ scenarioRun: { ...runWith("replaced", "open"), status: "playing" } })
  await opening
  expect(requests).toContainEqual({ type: "play", input: { type: "play/answer", id: "back", answer: "b" } })
})

test("a lesson whose cluster is open in another browser tab is not restarted in this tab", async () => {
  currentCluster.setState({ id: "another" })
  browser.locks.add("orrery/mine")
  await open()
  expect(currentScreen()).toMatchObject({ type: "other-tab", cluster: "mine" })
  expect(progressStore.getState().journeys["first-minutes"]).toMatchObject({ cluster: "mine", walk: toFirstCheck })
  expect(requests).toEqual([])
})

test("a lesson's bookmark in time (a mark) that was lost when the page closed is set again when the lesson resumes", async () => {
  setLessonRecord("first-minutes", { walk: { ...toFirstCheck, open: 10, past: { 2: "done", 5: "done", 8: "done" } } })
  await open()
  expect(requests).toEqual([])
  world.setState({ scenarioRun: { goals: [], marks: [] } as unknown as ScenarioRunView })
  world.setState({ now: minutes(2) })
  expect(requests).toEqual([
    { type: "play", input: { type: "play/mark", name: "before" } },
    { type: "pace", playing: false, speed: 1 },
  ])
})

test("a goal is evaluated whichever pane is open, and failing it pauses the simulation", async () => {
  await open()
  world.setState({ scenarioRun: runWith("replaced", "failed") })
  expect(requests).toEqual([{ type: "pace", playing: false, speed: 1 }])
  world.setState({ scenarioRun: runWith("replaced", "passed") })
  expect(progressStore.getState().journeys["first-minutes"]?.walk.past).toEqual({ 2: "done" })
})

test.each([
  ["held when its task opened", { holdsSince: minutes(1) }, [], [2]],
  ["began to hold later", { holdsSince: minutes(2) }, [], []],
  ["had to hold through a time limit", { holdsSince: minutes(1), within: minutes(1) }, [], []],
  [
    "passed its test after a change",
    { holdsSince: minutes(1) },
    [{ say: "terminal/line", tone: "learner", at: minutes(2), about: {} }],
    [],
  ],
])("whether a goal that %s was already done", async (_, fields, lines, alreadyDone) => {
  await open()
  setLessonRecord("first-minutes", { checkpoint: { at: minutes(1), branch: 1 } })
  const goals = [{ name: "replaced", state: "passed", ...fields }]
  world.setState({ lines, scenarioRun: { goals, marks: [] } } as never)
  expect(lessonStore.getState().alreadyDone).toEqual(alreadyDone)
})

test("something to watch is set off only when the learner starts it", async () => {
  setLessonRecord("first-minutes", { walk: { ...toFirstCheck, open: 6, past: { 2: "done" } } })
  await open()
  submitPrediction(lessonOn(currentScreen())!, 5, "b")
  const mark = { type: "play", input: { type: "play/mark", name: "before" } }
  await new Promise((resolve) => setTimeout(resolve))
  expect(requests[0]).toEqual({ type: "pace", playing: false, speed: 1 })
  expect(requests).not.toContainEqual(mark)
  void watch(lessonOn(currentScreen())!, 8)
  expect(requests.slice(-2)).toMatchObject([mark, { type: "until" }])
})

test("an action that is reported late does not end a run that has begun", async () => {
  setLessonRecord("first-minutes", { walk: { ...toFirstCheck, open: 6, past: { 2: "done" } } })
  await open()
  submitPrediction(lessonOn(currentScreen())!, 5, "b")
  const line = { say: "browser/open", tone: "learner", at: 0, about: {} }
  const reportAction = () => world.setState({ lines: [{ ...line }] as never })
  const waits = () => requests.flatMap((request) => (request.type === "until" ? [request.when] : []))
  reportAction()
  reportAction()
  expect(waits()).toEqual(["false"])
  void watch(lessonOn(currentScreen())!, 8)
  reportAction()
  expect(waits()).toEqual(["false", expect.not.stringMatching(/^false$/)])
})

test.each([
  ["returns to the present first", minutes(2), "seek"],
  ["stays at a mark", minutes(1), "pace"],
])("a prediction that is answered in the past %s", async (_, now, firstRequest) => {
  setLessonRecord("first-minutes", { walk: { ...toFirstCheck, open: 6, past: { 2: "done" } } })
  await open()
  const scenarioRun = { ...runWith("replaced", "passed"), marks: [{ name: "start", at: minutes(1) }] }
  world.setState({ now, end: minutes(5), scenarioRun })
  submitPrediction(lessonOn(currentScreen())!, 5, "b")
  await new Promise((resolve) => setTimeout(resolve))
  expect(requests[0]?.type).toBe(firstRequest)
})

test("saved progress stays readable even with very long values", async () => {
  await open()
  const lesson = lessonOn(currentScreen())
  const run = lesson?.steps.findIndex(({ type }) => type === "run") ?? -1
  setLessonRecord("first-minutes", { walk: { ...toFirstCheck, open: run + 1 } })
  if (lesson) skipStep(lesson, run)
  await expect.poll(() => JSON.stringify(progressStore.getState())).toContain("web-5d7f")
  expect(readProgress(JSON.stringify(progressStore.getState()))).toHaveProperty("problems", [])
})

test("a repeated lesson counts as unfinished until its last step", async () => {
  await open()
  expect(await answered(isUnfinished("first-minutes"))).toBe(true)
  setLessonRecord("first-minutes", { walk: { ...toFirstCheck, open: lessonOn(currentScreen())!.steps.length } })
  expect(await answered(isUnfinished("first-minutes"))).toBe(false)
})

test("an open lesson follows its place to another cluster, as after restoring a backup", async () => {
  await open()
  browser.locks.add("orrery/restored")
  setLessonRecord("first-minutes", { cluster: "restored" })
  await answered(waitUntil([navigation], () => !isNavigating()))
  expect(currentScreen()).toMatchObject({ cluster: "restored" })
})

test("the step after a solved task is set up only when the learner continues, and in the present", async () => {
  await open()
  const opened = lessonOn(currentScreen())!
  const check = opened.steps[2]!
  const mark = { type: "mark", id: "next", blocks: [] } as const
  const lesson = { ...opened, steps: [...opened.steps.slice(0, 3), mark, check] }
  await advance(lesson, finishStep(lesson, toFirstCheck, 2, "done"))
  expect(requests).toEqual([])
  const scenarioRun = { ...runWith("replaced", "open"), marks: [{ name: "start", at: minutes(1) }] }
  world.setState({ now: minutes(1), end: minutes(5), scenarioRun })
  continueTo(lesson, 1)
  expect(requests).toMatchObject([{ type: "seek" }, { input: { type: "play/mark", name: "next" } }])
})
