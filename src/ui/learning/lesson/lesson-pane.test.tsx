// @vitest-environment jsdom
// The lesson reader as a whole: its steps, their status and buttons, and the layout that they give the stage.
import { act, render, renderHook, screen, within } from "@testing-library/react"
import { userEvent } from "@testing-library/user-event"
import { beforeEach, describe, expect, test, vi } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { piecesOf, setUpComponents, textsAt } from "../../../dev/page-testing/components.ts"
import { firstLesson } from "../../../teaching/lessons/content.ts"
import type { Case, Lesson } from "../../../teaching/lessons/contract.ts"
import { withSubmittedCaseAnswer } from "../../../teaching/lessons/lesson-state.ts"
import { partsOf } from "../../../teaching/lessons/parts.ts"
import { stepIds } from "../../../teaching/lessons/step-ids.ts"
import { sandboxPolicy } from "../../../worker/protocol/policy.ts"
import { connect } from "../../cluster/engine/connection.ts"
import { goalWaitSpeed } from "../../cluster/engine/goal-wait.ts"
import { world, type World } from "../../cluster/engine/world.ts"
import { FakeEngine } from "../../cluster/fixtures/fake-engine.ts"
import { sharing } from "../../cluster/sharing/sharing.ts"
import { navigation } from "../../navigation/navigate.ts"
import { setDirection } from "../../stage/diagram/direction.ts"
import { typeInTerminal } from "../../tools/terminal/type-in.ts"
import { diagramView } from "../../view-state/diagram-view.ts"
import { openTabs } from "../../view-state/panes.ts"
import { arrangePanes, settings, showTab } from "../../view-state/settings.ts"
import { activities } from "../../view-state/terminal-activity.ts"
import { library } from "../course/library.ts"
import { notStarted, progressStore, setLessonRecord } from "../course/progress.ts"
import { ClosingCase } from "./case/closing-case.tsx"
import { LessonPane } from "./lesson-pane.tsx"
import { lessonStore } from "./lesson-store.ts"
import { Trial } from "./trial.tsx"
import { useStepLayout } from "./use-step-layout.ts"

vi.hoisted(() => vi.stubGlobal("matchMedia", () => Object.assign(new EventTarget(), { matches: false })))
vi.mock(import("../../tools/terminal/type-in.ts"), () => ({ typeInTerminal: vi.fn() }))
// These load a simulator of their own.
vi.mock(import("./case/simulate-case.ts"), () => ({ evidenceOf: async () => undefined }))
vi.mock(import("../practice/matching-incident.ts"), () => ({ incidentAbout: () => undefined }))
setUpComponents()
Element.prototype.scrollBy = () => undefined
const engine = new FakeEngine()
connect(engine.handle)

beforeEach(() => {
  engine.requests.length = 0
  engine.answer = () => undefined
  library.setState(library.getInitialState())
  world.setState(world.getInitialState())
  progressStore.setState({ journeys: {} })
  lessonStore.setState(lessonStore.getInitialState())
  diagramView.setState(diagramView.getInitialState())
  settings.setState({ screenReader: false })
  activities.setState({}, true)
  setDirection("user", undefined)
  setDirection("embed", undefined)
  arrangePanes("lesson")
})

const paragraph = (text: string) => ({ type: "paragraph", words: [text] })
const command = (line: string) => ({ type: "code", language: "console", text: [line] })
const task = (goal: string, more: object = {}) => ({
  type: "check",
  goal,
  blocks: [paragraph(`Do ${goal}.`)],
  hints: [],
  ...more,
})
const attack = (more: object = {}) => ({
  type: "attack",
  id: "storm",
  speed: 2.5,
  goals: ["a", "b"].map((id) => ({ id, words: [`Survives ${id}`] })),
  blocks: [],
  hints: [],
  ...more,
})
const lessonOf = (...steps: object[]) =>
  ({ id: "pods", title: "Pods", needs: [], focus: [], recap: [], cluster: {}, steps }) as unknown as Lesson

function open(lesson: Lesson, walk: object = {}, record: object = {}) {
  const state = { ...notStarted.walk, open: 1, ...walk }
  setLessonRecord(lesson.id, { cluster: "c", attempts: 1, steps: stepIds(lesson), walk: state, ...record })
  navigation.setState({ screen: { type: "lesson", status: "open", cluster: "c", lesson } })
  return act(async () => void render(<LessonPane />))
}
const setWorld = (state: Partial<World>) => act(async () => world.setState(state))
const runOf = (goals: Record<string, object>, marks: object[] = []) =>
  ({
    goals: Object.entries(goals).map(([name, goal]) => ({ name, state: "open", why: "", stable: 0, ...goal })),
    marks,
  }) as never
const setGoals = (goals: Record<string, object>, marks?: object[]) => setWorld({ scenarioRun: runOf(goals, marks) })
const band = () => document.querySelector<HTMLElement>("[data-task-actions]")!
/** Without the style sheet, only its class says that an element is hidden. */
const isShown = (element: Element) => !element.closest(String.raw`.hidden\!`)
const actions = () =>
  within(within(band()).getByRole("group"))
    .queryAllByRole("button")
    .filter(isShown)
    .map(({ textContent }) => textContent)
const press = (name: string | RegExp) => userEvent.click(screen.getByRole("button", { name }))

describe("a task", () => {
  const lesson = lessonOf(task("a"), task("b"))
  const held = { holdsSince: seconds(90), stable: seconds(30) }

  test.each([
    ["Not done yet", {}],
    ["Not done yet · 20 seconds left", { within: seconds(120) }],
    ["No symptoms at the moment · 20 seconds left", { ...held, awaitsFault: true, within: seconds(120) }],
    ["Passing · must hold for 20 seconds more", held],
    ["Passing · must hold for less than a second more", { ...held, stable: seconds(10) }],
    ["Checking…", { ...held, stable: seconds(9) }],
    ["Checking…", { holdsSince: seconds(100) }],
    ["Checking… · 20 seconds left", { ...held, awaitsTest: true, within: seconds(120) }],
  ])("has the status '%s' at 100 s with %j", async (text, goal) => {
    await open(lesson)
    await setWorld({ now: seconds(100), scenarioRun: runOf({ a: { openedAt: 0, ...goal } }) })
    expect(within(band()).getByTestId("standing").textContent).toBe(text)
  })

  test.each([
    ["Resume", { playing: false, speed: goalWaitSpeed }, 1],
    ["Speed up", { playing: true }, goalWaitSpeed],
    ["Speed up", { skipping: true }, goalWaitSpeed],
    ["Real time", { playing: true, speed: goalWaitSpeed }, 1],
  ])("offers '%s' in %j", async (name, state, speed) => {
    await open(lesson)
    await setWorld(state)
    expect(actions()).toEqual(["Check", name])
    await press(name)
    expect(engine.requests.at(-1)).toMatchObject({ type: "pace", playing: true, speed })
  })

  test.each([
    ["running", ["Stop"], false],
    ["interrupted", ["Check", "Resume", "Do this step for me"], true],
    ["failed", ["Check", "Resume"], true],
  ] as const)("whose solution is %s offers %j", async (state, buttons, hasStatus) => {
    await open(lesson)
    await setGoals({ a: {} })
    act(() => lessonStore.setState({ doing: { position: 0, state, ...(state === "running" && { stop: vi.fn() }) } }))
    expect([actions(), isShown(screen.getByTestId("standing"))]).toEqual([buttons, hasStatus])
    expect(screen.getByTestId("doing").dataset["state"]).toBe(state)
  })

  test("stays once it is solved, without the next one's solution, until the learner continues", async () => {
    lessonStore.setState({ doing: { position: 1, state: "running", stop: vi.fn() } })
    await open(lesson, { open: 2, past: { 0: "done" } })
    expect([actions(), screen.queryByTestId("doing"), screen.queryByText("Do b.")]).toEqual([["Continue"], null, null])
    await press("Continue")
    expect([actions(), textsAt("[data-part='1'] p")]).toEqual([["Stop"], ["Do b."]])
    expect(document.querySelectorAll("[data-part]")).toHaveLength(2)
  })
})

describe("a step's menu", () => {
  const solved = (goal: string, more: object = {}) => task(goal, { hints: [[command("make")]], ...more })
  const ofTask = "Undoes your changes in this step, and runs its solution."

  test.each([
    ["a task before another", [solved("a"), task("b")], false, `${ofTask} Counts as help.`, true],
    ["the last task of a graded course", [solved("a")], true, `${ofTask} Counts as help, and earns no point.`, false],
    [
      "a checklist",
      [solved("a", { title: "A" })],
      false,
      "Runs the solutions of the requirements that are left. Counts as help.",
      false,
    ],
  ])("explains what doing or skipping %s means @medium", async (_, steps, isGraded, hint, warns) => {
    const syllabus = { weeks: [{ assignments: [{ kind: "drill" }] }] }
    if (isGraded) library.setState({ catalog: { courses: [], drills: [], syllabus } as never })
    await open(lessonOf(...steps))
    await press("Skip, restart and more")
    const item = await screen.findByRole("menuitem", { name: /^Do this step/ }, { timeout: 30_000 })
    expect(piecesOf(item)).toBe(`Do this step for me | ${hint}`)
    expect(screen.queryByText("Later steps may fail without this one.") !== null).toBe(warns)
  })
})

test("a command is in the terminal as soon as its button is pressed", async () => {
  await open(lessonOf(task("a", { blocks: [command("kubectl get pods")] })))
  await act(() => vi.dynamicImportSettled())
  act(() => screen.getByRole("button", { name: "Insert in terminal" }).click())
  expect(typeInTerminal).toHaveBeenCalledExactlyOnceWith("kubectl get pods", false)
})

test.each([
  [false, /^Running the test again/],
  [true, /^The test passed in a copy of your cluster/],
])("the figure of a passed test, once the engine has answered (%s), says %s", async (isAnswered, text) => {
  engine.answer = () => (isAnswered ? { type: "diagnosed" } : undefined)
  render(<Trial goal="a" />)
  expect(engine.requests).toEqual([])
  await press("Show how this was tested")
  expect(engine.requests).toMatchObject([{ type: "diagnose", goal: "a", wantsTrial: true }])
  expect(screen.getByRole("status").textContent).toMatch(text)
})

describe("a link to a step", () => {
  const nested = [
    paragraph("Do c."),
    command("kubectl get pods"),
    { type: "list", ordered: false, items: [[command("kubectl get nodes")]] },
    { type: "quote", blocks: [command("kubectl get svc")] },
  ]
  const lesson = lessonOf(
    task("a"),
    task("b"),
    { type: "words", blocks: [paragraph("First read this.")] },
    task("c", { blocks: nested }),
    { type: "explain", for: "c", blocks: [paragraph("The answer.")] },
  )
  const preview = () => screen.queryByTestId("step-preview")

  test("previews a later one, without its explanation or a way to run its commands", async () => {
    lessonStore.setState({ requestedStep: 3 })
    await open(lesson)
    expect(preview()?.textContent).toMatch(/^Step 3 of 3First read this\.Do c\..*get pods.*get nodes.*get svc/)
    expect(preview()?.textContent).not.toContain("The answer.")
    expect(within(preview()!).queryAllByRole("button", { name: /^Insert/ })).toEqual([])
    await press("Go to Step 1 of 3")
    expect([preview(), actions()]).toEqual([null, ["Check", "Resume"]])
  })

  test.each([
    ["the current one", 1, false],
    ["a later one of graded work", 3, true],
  ])("does not preview %s", async (_, requestedStep, isProtected) => {
    world.setState({ policy: { ...sandboxPolicy, isProtected } })
    lessonStore.setState({ requestedStep })
    await open(lesson)
    expect(preview()).toBeNull()
    await expect.poll(() => lessonStore.getState().requestedStep).toBeUndefined()
  })

  test("moves the focus to an earlier one", async () => {
    lessonStore.setState({ requestedStep: 1, continuedTo: 1 })
    await open(lesson, { open: 2, past: { 0: "done" } })
    await expect.poll(() => lessonStore.getState().requestedStep).toBeUndefined()
    expect(document.activeElement?.getAttribute("data-part")).toBe("0")
  })
})

test("a checklist expands its first unmet requirement, and a choice lasts until that requirement is met", async () => {
  const expanded = () => textsAt("[data-testid^=requirement-] > [aria-expanded=true] > span:last-of-type")
  await open(lessonOf(...["a", "b", "c"].map((goal) => task(goal, { title: goal.toUpperCase() }))), { open: 3 })
  await setGoals({ a: { state: "passed" } })
  expect([expanded(), screen.getByTestId("requirements-met").textContent]).toEqual([["B"], "1 of 3 met, in any order"])
  await press(/C$/)
  expect(expanded()).toEqual(["B", "C"])
  await setGoals({ a: { state: "passed" }, c: { state: "passed" } })
  expect(expanded()).toEqual(["B"])
  await press(/B$/)
  expect(expanded()).toEqual([])
  await setGoals({ a: { state: "failed" }, c: { state: "passed" } })
  expect(expanded()).toEqual([])
})

describe("an attack", () => {
  const marks = [
    { name: "other", at: seconds(1) },
    { name: "storm", at: seconds(10) },
  ]
  const passed = { state: "passed", decidedAt: seconds(40) }
  const failed = { state: "failed", decidedAt: seconds(30), why: "Add a replica." }
  const report = () => screen.getByTestId("attack-report").textContent
  const share = () => screen.queryByRole("button", { name: "Share a replay" })

  test("reports as it runs, and keeps its failures in view after a rewind", async () => {
    await open(lessonOf(attack()))
    expect([report(), actions()]).toEqual(["", ["Start the test"]])
    await setGoals({ a: failed, b: {} }, marks)
    expect([report(), actions()]).toEqual(["1 of 2 tests finished.", ["Resume", "Rewind and fix"]])
    await setGoals({ a: failed, b: passed }, marks)
    expect([report(), share(), diagramView.getState().view]).toEqual(["1 of 2 tests passed.", null, "cluster"])
    await press("Rewind and fix")
    await setGoals({ a: { state: "waiting" }, b: { state: "waiting" } })
    expect(actions()).toEqual(["Test again"])
    expect(screen.getByTestId("attack-a").textContent).toContain("Add a replica.")
  })

  test("that compares two workloads ends in their History, and can then be shared from its start", async () => {
    setDirection("user", { show: ["pods"], exclude: ["shop"] })
    await open(lessonOf(attack({ compares: ["old", "new"], diagram: { show: ["pods"], exclude: ["shop"] } })))
    await setGoals({ a: failed, b: {} }, marks)
    expect([share(), diagramView.getState().view]).toEqual([null, "cluster"])
    await setGoals({ a: failed, b: passed }, marks)
    expect(diagramView.getState()).toMatchObject({
      view: "history",
      historyRange: { interval: { from: 10, until: 40 }, compares: ["old", "new"] },
    })
    await press("Share a replay")
    expect(sharing.getState().replay).toEqual({ from: seconds(10), speed: 3, show: ["pods"], exclude: ["shop"] })
    act(() => setDirection("user", { show: ["pods", "users"] }))
    expect(diagramView.getState().view).toBe("cluster")
  })
})

describe("the stage", () => {
  const typed = { blocks: [command("kubectl get pods")] }
  const tabs = () => openTabs(settings.getState())
  function layOut(lesson: Lesson) {
    const parts = partsOf(lesson)
    return renderHook(([index = 0, isFinished]: [number?, boolean?] = []) =>
      useStepLayout(lesson, parts[index]!, parts[index - 1], isFinished ?? false),
    )
  }

  test("keeps a pane that the learner opened for the outcome, but not for the next task", () => {
    const { rerender } = layOut(lessonOf(task("a", typed), task("b", typed)))
    showTab("objects")
    rerender([0, true])
    expect(tabs()).toEqual(["terminal", "objects"])
    rerender([1])
    expect(tabs()).toEqual(["terminal"])
  })

  test.each([
    [[false], false, []],
    [[false, true], false, ["terminal"]],
    [[], true, ["terminal"]],
  ])("with the busy shells %j and screen reader mode %s, keeps %j for a step without commands", (busy, on, kept) => {
    settings.setState({ screenReader: on })
    const { rerender } = layOut(lessonOf(task("a", typed), attack()))
    activities.setState(Object.fromEntries(busy.map((isBusy, i) => [i, { isBusy }])) as never)
    rerender([1])
    expect(tabs()).toEqual(kept)
  })

  test.each([
    ["lesson", false, [0], ["task-editor"]],
    ["lesson", true, [], []],
    ["scenario", false, [], ["events", "traffic", "terminal"]],
  ] as const)("of a %s, with screen reader mode %s, has the editors of %j", (arrangement, on, edited, shown) => {
    arrangePanes(arrangement)
    settings.setState({ screenReader: on })
    const { result } = layOut(lessonOf(task("a", { edit: { object: "deployment/web", at: [] } })))
    expect([result.current.edited, tabs()]).toEqual([edited, shown])
  })

  test("is cleared for a comparison, also while the learner looks at a moment before it", async () => {
    const started = runOf({}, [{ name: "storm", at: 5 }])
    layOut(lessonOf(attack({ ...typed, compares: ["old", "new"] })))
    expect(tabs()).toEqual(["terminal"])
    await setWorld({ scenarioRun: started })
    expect(tabs()).toEqual([])
    await setWorld({ scenarioRun: runOf({}), end: seconds(9) })
    expect(tabs()).toEqual([])
    await setWorld({ end: seconds(0) })
    expect(tabs()).toEqual(["terminal"])
  })
})

test.each([
  [{}, "Tasks solved | 2 of 3 | Without help | 2 of 3"],
  [{ "check:a": 1, "check:c": 1 }, "Tasks solved | 1 of 3 | Done for you | 1 of 3 | Without help | 1 of 3"],
])("the ending counts the tasks, of which %j were done for the learner", async (doneFor, figures) => {
  lessonStore.setState({ continuedTo: 3 })
  const hints = Object.fromEntries(Object.keys(doneFor).map((id) => [id.replace("check:", ""), 0]))
  const walk = { open: 3, past: { 0: "done", 1: "done", 2: "skipped" } }
  await open(lessonOf(task("a"), task("b"), task("c")), walk, { doneFor, hints })
  expect(piecesOf(screen.getByTestId("earned").querySelector("dl")!)).toBe(figures)
  expect(actions()).toHaveLength(1)
})

test.each([
  [undefined, ["A new case", "Evidence from another cluster"]],
  [{ shows: "change" }, ["Would you approve this change?"]],
])("a closing case with the review %j has the headings %j, and goes on once answered", async (review, headings) => {
  const choices = ["a", "b"].map((id) => ({ id, words: [id] }))
  const asked = { review, question: { id: "why", blocks: [], choices, truth: "a" } } as unknown as Case
  const show = (walk = notStarted.walk) => <ClosingCase lesson={lessonOf()} asked={asked} walk={walk} />
  const { rerender } = await act(async () => render(show()))
  expect([textsAt("h2, h3"), screen.queryByTestId("continue")]).toEqual([headings, null])
  rerender(show(withSubmittedCaseAnswer(notStarted.walk, "a")))
  expect(screen.getByTestId("continue").textContent).toBe("Continue")
})

test.each([
  [firstLesson, true, ["Answers", "Test my manifest", "Sandbox", "Manual"]],
  [firstLesson, false, []],
  ["another", true, []],
])("the lesson %s, as a welcome (%s), links to %j", async (id, isWelcome, links) => {
  lessonStore.setState({ isWelcome })
  await open({ ...lessonOf(task("a")), id })
  expect(textsAt("footer a")).toEqual(links)
})
