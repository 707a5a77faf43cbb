// @vitest-environment jsdom
// "Do this step for me", against an engine that only keeps time and ends commands.
import { render, renderHook, screen } from "@testing-library/react"
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest"
import { micros, seconds } from "../../../../core/base/time.ts"
import { piecesOf, setUpComponents } from "../../../../dev/page-testing/components.ts"
import type { Lesson } from "../../../../teaching/lessons/contract.ts"
import { doneForAnswer } from "../../../../teaching/lessons/done-for.ts"
import { stepIds } from "../../../../teaching/lessons/step-ids.ts"
import { connect } from "../../../cluster/engine/connection.ts"
import { goalWaitSpeed } from "../../../cluster/engine/goal-wait.ts"
import { terminalTabs } from "../../../cluster/engine/terminal-tabs.ts"
import { world } from "../../../cluster/engine/world.ts"
import { FakeEngine } from "../../../cluster/fixtures/fake-engine.ts"
import { currentCluster } from "../../../cluster/saving/current-cluster.ts"
import { navigation } from "../../../navigation/navigate.ts"
import { draft, resetDraft } from "../../../tools/editor/draft.ts"
import { sessionOf } from "../../../tools/terminal/sessions.ts"
import { progressStore, setLessonRecord } from "../../course/progress.ts"
import { DoingButton, DoingStatus, useDoing } from "../doing.tsx"
import { lessonStore, stopDoing, type Doing } from "../lesson-store.ts"
import { StepMenu } from "../step-menu.tsx"
import { doStep } from "./do-step.ts"
import { lessonRecordOf } from "./position.ts"
import { canDoStep, solutionsAt } from "./solution.ts"
import { restartStep } from "./step-actions.ts"

setUpComponents()
vi.useFakeTimers()
const engine = new FakeEngine()
connect(engine.handle)

const manifest = "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}"
const code = (language: string, text: string, more: object = {}) => ({ type: "code", language, text: [text], ...more })
const task = (goal: string, hint: object[] = [], more: object = {}) => ({
  type: "check",
  goal,
  blocks: [],
  hints: [hint],
  ...more,
})
const typing = (goal: string, more: object = {}) => task(goal, [code("console", `make ${goal}`)], more)
const lessonOf = (...steps: object[]) => ({ id: "pods", steps }) as unknown as Lesson
const spotlight = (on: string) => ({ type: "spotlight", on: [on], wish: {}, blocks: [] })
const naming = (item: string) => task("a", [{ type: "paragraph", words: [{ type: "emphasis", words: [item] }] }])

let clock: ReturnType<typeof setInterval>
/** What the engine was asked, in a word or a line each. */
let log: string[] = []

beforeEach(() => {
  log = []
  engine.requests.length = 0
  world.setState({ ...world.getInitialState(), booted: {} as never, hosts: new Map([["a", {} as never]]) })
  currentCluster.setState({ id: "cluster" })
  progressStore.setState({ journeys: {} })
  lessonStore.setState(lessonStore.getInitialState())
  resetDraft({ scratch: "", tabs: [] })
  clock = setInterval(() => {
    const { playing, speed, now } = world.getState()
    if (playing) world.setState({ now: micros(now + seconds(speed / 10)), end: micros(now + seconds(speed / 10)) })
  }, 100)
})
afterEach(() => {
  stopDoing()
  clearInterval(clock)
})

function setGoals(states: Record<string, string>) {
  const goals = Object.entries(states).map(([name, state]) => ({ name, state }))
  world.setState({ scenarioRun: { goals, marks: [] } as never })
}

/** Opens all the steps. `onRun` is what a command does to the cluster. */
function open(lesson: Lesson, onRun: (line: string) => void = () => undefined, record: object = {}) {
  const walk = { open: lesson.steps.length, past: {}, guesses: {}, values: {} }
  setLessonRecord(lesson.id, { cluster: "cluster", attempts: 1, walk, steps: stepIds(lesson), ...record })
  navigation.setState({ screen: { type: "lesson", status: "open", id: lesson.id, lesson } as never })
  engine.answer = (request) => {
    if (request.type === "pace") world.setState({ playing: request.playing })
    if (request.type === "pace" && request.playing) log.push(`speed ${request.speed}`)
    if (request.type === "act" || request.type === "fork") log.push(request.type)
    if (request.type === "fork") world.setState({ branch: 2 })
    if (request.type !== "run") return undefined
    log.push(request.line)
    setTimeout(() => {
      engine.respond({ type: "output", outputs: [{ type: "terminal/end", run: request.run, exit: 0 }] } as never)
      onRun(request.line)
    }, 100)
    return undefined
  }
}
const pass = (lesson: Lesson) =>
  setLessonRecord(lesson.id, { walk: { ...lessonRecordOf(lesson).walk, past: { [lesson.steps.length - 1]: "done" } } })
const play = (lesson: Lesson, millis: number) => (
  void doStep(lesson, lesson.steps.length - 1),
  vi.advanceTimersByTimeAsync(millis)
)
const state = () => lessonStore.getState().doing?.state
const prompt = () => sessionOf(terminalTabs.getState().tabs[0]!).status.getState().text
const commands = () => log.filter((entry) => !entry.startsWith("speed"))
const answers = () => engine.requests.flatMap((request) => (request.type === "play" ? request.input : []))

describe("a step's solution", () => {
  test.each([
    ["node-2", "Crash the machine", { type: "host/crash", host: "node-2" }],
    ["node-2", "Another word", undefined],
    ["node-2/kubelet", "Crash the machine", undefined],
  ])("after a spotlight on %s, with '%s' in italics, chooses %j", (on, item, action) => {
    expect(solutionsAt(lessonOf(spotlight(on), naming(item)), 1, {})[0]?.menuItem).toEqual(action)
  })

  test("is missing for an example, a lab, and a checklist whose solved requirements have passed", () => {
    const checklist = lessonOf(typing("a", { title: "A" }), task("b", [], { title: "B" }))
    expect([canDoStep(checklist, 1, {}, []), canDoStep(checklist, 1, {}, ["a"])]).toEqual([true, false])
    expect(canDoStep({ ...checklist, lab: {} as never }, 1, {}, [])).toBe(false)
    expect(canDoStep(lessonOf(task("a", [code("yaml", manifest, { expects: "example" })])), 0, {}, [])).toBe(false)
    expect([{}, undefined].map((solution) => canDoStep(lessonOf({ type: "experiment", solution }), 0, {}, []))).toEqual(
      [true, false],
    )
  })
})

describe("doing a step", () => {
  test("notes the help, lets the learner read the command, runs it, and gives the clock back", async () => {
    const lesson = lessonOf(typing("a"))
    open(lesson, () => pass(lesson))
    await play(lesson, 1_199)
    expect([state(), prompt(), log]).toEqual(["running", "make a", []])
    expect(answers()).toEqual([{ type: "play/answer", ...doneForAnswer("check:a") }])
    expect(lessonRecordOf(lesson)).toMatchObject({ hints: { a: 1 }, doneFor: { "check:a": 1 } })
    await vi.advanceTimersByTimeAsync(200)
    expect([state(), log]).toEqual([undefined, ["make a", "speed 4", "speed 1"]])
    sessionOf(terminalTabs.getState().tabs[0]!).enter("ls")
    const authors = engine.requests.flatMap((request) => (request.type === "run" ? [request.isByLesson] : []))
    expect(authors).toEqual([true, undefined])
    await vi.advanceTimersByTimeAsync(200)
  })

  test("speeds up a long wait, and fails if the goal has not passed after seven minutes", async () => {
    const lesson = lessonOf(typing("a"))
    open(lesson)
    await play(lesson, 7_000)
    expect(log.at(-1)).toBe("speed 4")
    await vi.advanceTimersByTimeAsync(13_000)
    expect([state(), log.at(-1)]).toEqual(["running", `speed ${goalWaitSpeed}`])
    await vi.advanceTimersByTimeAsync(2_000)
    expect([state(), log.at(-1)]).toEqual(["failed", "speed 1"])
  })

  test("shows a file once in the editor, keeps the learner's version, and then saves and applies it", async () => {
    const lesson = lessonOf(task("a", [code("yaml", manifest, { file: "shop.yaml" })]))
    world.setState({ files: new Map([["/home/learner/shop.yaml", "mine"]]) })
    open(lesson)
    await play(lesson, 2_999)
    expect([draft.getState().text, log]).toEqual([`${manifest}\n`, []])
    expect(draft.getState().tabs.map(({ text }) => text)).toContain("mine")
    await vi.advanceTimersByTimeAsync(2_000)
    expect(commands()).toEqual(["cat > shop.yaml", "kubectl apply -f -"])
    expect(draft.getState().applied?.finished.line).toBe("kubectl apply -f -")
  })

  test("leaves a running command its shell, and opens one on the solution's machine", async () => {
    const lesson = lessonOf(task("a", [code("console", "make a"), code("console", "make b", { host: "node-1" })]))
    open(lesson)
    const { answer } = engine
    engine.answer = () => undefined
    sessionOf(terminalTabs.getState().tabs[0]!).enter("watch date")
    engine.answer = answer
    await play(lesson, 5_000)
    const shells = terminalTabs.getState().tabs.map(({ type, number }) => `${type} ${number}`)
    expect([commands(), shells]).toEqual([
      ["make a", "make b"],
      ["laptop 1", "laptop 2", "node 1", "page 1"],
    ])
    expect(engine.requests.findLast(({ type }) => type === "run")).toMatchObject({ host: "node-1" })
  })

  test("waits until the task's fault has been set up", async () => {
    const lesson = lessonOf({ type: "mark", id: "fault", blocks: [] }, typing("a"))
    world.setState({ scenarioRun: { goals: [], marks: [{ name: "fault", at: 0, setUpAt: seconds(8) }] } as never })
    open(lesson)
    await play(lesson, 1_900)
    expect([prompt(), commands()]).toEqual(["", []])
    await vi.advanceTimersByTimeAsync(1_400)
    expect(commands()).toEqual(["make a"])
  })

  test("chooses the menu item that the task names", async () => {
    const lesson = lessonOf(spotlight("node-2"), naming("Crash the machine"))
    open(lesson)
    await play(lesson, 0)
    expect(commands()).toEqual(["act"])
  })

  test("of a checklist runs only what is left, and counts every open requirement as helped", async () => {
    const lesson = lessonOf(typing("a", { title: "A" }), typing("b", { title: "B" }), task("c", [], { title: "C" }))
    setGoals({ a: "passed", b: "open", c: "open" })
    open(lesson, () => setGoals({ a: "passed", b: "passed", c: "open" }))
    await play(lesson, 4_000)
    expect([commands(), state(), lessonRecordOf(lesson).doneFor]).toEqual([
      ["make b"],
      "partial",
      { "check:b": 1, "check:c": 1 },
    ])
  })

  test("does not take back a point that the learner has earned", async () => {
    const lesson = lessonOf(typing("a"))
    open(lesson, undefined, { earned: { "check:a": "cluster" } })
    await play(lesson, 0)
    expect([answers(), lessonRecordOf(lesson).doneFor]).toEqual([[], undefined])
  })

  test.each([
    ["an untouched task", {}, false, "open", false],
    ["a task that the learner has worked on", {}, true, "open", true],
    ["a checklist that they have worked on", { title: "A" }, true, "open", false],
    ["a checklist that has failed", { title: "A" }, false, "failed", true],
  ])("restarts %s only if its solution may not fit", async (_, more, hasWorked, goal, restarts) => {
    const lesson = lessonOf(typing("a", more))
    setGoals({ a: goal })
    world.setState({ lines: hasWorked ? [{ at: 0, tone: "learner", say: "terminal/line" } as never] : [] })
    open(lesson, undefined, { checkpoint: { at: 0, branch: 1 } })
    await play(lesson, 1_200)
    expect(commands()).toEqual([...(restarts ? ["fork"] : []), "make a"])
  })

  test.each([
    ["stops it", () => lessonStore.getState().doing?.stop?.()],
    ["leaves the lesson", () => navigation.setState({ screen: navigation.getInitialState().screen })],
    ["continues", () => lessonStore.setState({ continuedTo: 1 })],
    ["rewinds", () => world.setState({ end: seconds(9) })],
    ["switches to another branch", () => world.setState({ branch: 9 })],
  ])("runs nothing and clears the prompt if the learner %s", async (_, interrupt) => {
    const lesson = lessonOf(typing("a"))
    open(lesson)
    await play(lesson, 500)
    interrupt()
    await vi.advanceTimersByTimeAsync(5_000)
    expect([commands(), prompt(), state()]).toEqual([[], "", undefined])
    expect(renderHook(() => useDoing(lesson, lessonRecordOf(lesson))).result.current).toEqual({
      position: 0,
      state: "interrupted",
    })
  })

  test("does nothing in another cluster", async () => {
    const lesson = lessonOf(typing("a"))
    open(lesson, undefined, { cluster: "other" })
    await play(lesson, 2_000)
    expect([engine.requests, renderHook(() => useDoing(lesson, lessonRecordOf(lesson))).result.current]).toEqual([
      [],
      undefined,
    ])
  })
})

test.each<[Omit<Doing, "position">, object, RegExp, string | undefined]>([
  [{ state: "running", stop: () => undefined }, {}, /^Doing this step/, "stop-doing"],
  [{ state: "interrupted" }, {}, /interrupted .* \| Do this step for me$/, "do-again"],
  [{ state: "failed" }, {}, /^The solution ran, but/, undefined],
  [{ state: "failed" }, { title: "A" }, /may not fit your own work\. \| Restart/, "do-again"],
  [{ state: "partial" }, { title: "A" }, /^The lesson has no solution/, undefined],
])("the status %j of the task %j says %s", (doing, more, text, button) => {
  const props = { lesson: lessonOf(typing("a", more)), doing: { ...doing, position: 0 } }
  const { container } = render(
    <>
      <DoingStatus {...props} />
      <DoingButton {...props} />
    </>,
  )
  expect(piecesOf(container)).toMatch(text)
  expect(screen.queryByRole("button")?.dataset["testid"]).toBe(button)
})

test("a restart opens the page of its own part or prediction again, but not that of an earlier part", () => {
  const page = { type: "words", blocks: [], browser: { url: ["shop.example/cart"] } }
  const actionsOfRestart = (lesson: Lesson, past: object) => {
    const walk = { open: lesson.steps.length, past, guesses: {}, values: {} }
    open(lesson, undefined, { walk, checkpoint: { at: 0, branch: 1 } })
    engine.requests.length = 0
    restartStep(lesson)
    return engine.requests.flatMap((request) => (request.type === "act" ? [request.action] : []))
  }
  expect(actionsOfRestart(lessonOf(page, typing("a")), {})).toEqual([
    { type: "browser/open", url: "http://shop.example/cart" },
    { type: "browser/auto-refresh", on: false },
  ])
  expect(actionsOfRestart(lessonOf(page, typing("a"), typing("b")), { 1: "done" })).toEqual([])
  const [prediction, run] = ["predict", "run"].map((type) => ({ type, blocks: [] })) as [object, object]
  expect(actionsOfRestart(lessonOf(page, prediction, run), { 1: "done" })).toHaveLength(2)
})

test.each<[string, object[], boolean, string[]]>([
  ["a task with a solution", [typing("a")], true, ["do-step", "leave-out"]],
  ["a task without one", [task("a")], true, ["leave-out"]],
  ["a run", [{ type: "run", blocks: [] }], true, []],
  ["an earlier step", [typing("a")], false, []],
])("the menu of %s offers to do it or skip it only where that is possible", (_, steps, isOpenTask, offered) => {
  const lesson = lessonOf(...steps)
  open(lesson)
  const menu = { button: document.createElement("button"), close: () => undefined, onPrevious: undefined }
  render(<StepMenu {...menu} lesson={lesson} record={lessonRecordOf(lesson)} isOpenTask={isOpenTask} />)
  const items = screen.getAllByRole("menuitem").map(({ dataset }) => dataset["testid"]?.replace(/^action-/, ""))
  expect(items).toEqual([...offered, "open-terminal", "open-editor", "restart-lesson", "report-step"])
})
