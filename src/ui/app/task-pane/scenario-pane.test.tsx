// @vitest-environment jsdom
// What the task pane shows of a scenario or an exam: before its start, while it starts, and as it is graded.
import { act, render, screen } from "@testing-library/react"
import { userEvent } from "@testing-library/user-event"
import type { ReactNode } from "react"
import { beforeEach, describe, expect, test, vi } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { piecesOf, setUpComponents, textsAt } from "../../../dev/page-testing/components.ts"
import { drawOf } from "../../../worker/grading/sheets/attempts.ts"
import { sandboxPolicy } from "../../../worker/protocol/policy.ts"
import type { ScenarioRunView, TaskListView } from "../../../worker/protocol/scenario.ts"
import { connect } from "../../cluster/engine/connection.ts"
import { world } from "../../cluster/engine/world.ts"
import { FakeEngine } from "../../cluster/fixtures/fake-engine.ts"
import { clusterStore, savedClusters } from "../../cluster/saving/cluster-list.ts"
import { library } from "../../learning/course/library.ts"
import { runLog } from "../../learning/course/run-log.ts"
import { studentStore } from "../../learning/course/student.ts"
import { ExamPane } from "../../learning/exam/exam-pane.tsx"
import { ExamStart } from "../../learning/exam/exam-start.tsx"
import { NextAttemptNote } from "../../learning/scenario/attempts/attempt-note.tsx"
import { CheckFeedback } from "../../learning/scenario/check-feedback.tsx"
import { Goals } from "../../learning/scenario/goals.tsx"
import { TaskList } from "../../learning/scenario/task-list.tsx"
import type { Scenario } from "../../navigation/destination.ts"
import { navigate, navigation } from "../../navigation/navigate.ts"
import { ScenarioPane } from "./scenario-pane.tsx"

vi.hoisted(() => vi.stubGlobal("matchMedia", () => Object.assign(new EventTarget(), { matches: false })))
vi.mock(import("../../navigation/navigate.ts"), async (original) => ({ ...(await original()), navigate: vi.fn() }))
vi.mock(import("../../learning/course/library.ts"), async (original) => ({
  ...(await original()),
  loadLibrary: async () => undefined,
}))
vi.mock(import("../../learning/practice/bank.ts"), () => ({
  bank: ["scale", "expose"].map((id) => ({ id, lesson: `about-${id}` })) as never,
}))
setUpComponents()
const engine = new FakeEngine()
connect(engine.handle)

beforeEach(() => {
  vi.mocked(navigate).mockClear()
  engine.answer = () => undefined
  world.setState({ ...world.getInitialState(), policy: learnerPolicy })
  library.setState(library.getInitialState())
  runLog.setState([], true)
  studentStore.setState("Ada")
  savedClusters.setState({ clusters: [], isListed: true })
})

const learnerPolicy = { ...sandboxPolicy, can: { ...sandboxPolicy.can, useInstructorTools: false } }
const show = (node: ReactNode) => act(async () => render(node))
const press = (name: string) => userEvent.click(screen.getByRole("button", { name }))
const runOf = (more: object = {}) =>
  ({
    title: "Outage",
    description: "",
    status: "playing",
    goals: [],
    hints: [],
    said: [],
    ...more,
  }) as unknown as ScenarioRunView
const assignment = {
  id: "a1",
  kind: "exam",
  name: "final",
  key: "final",
  title: "Final",
  seed: 1,
  attempts: 2,
} as const
const setCatalog = (catalog: object) => library.setState({ catalog: { courses: [], drills: [], ...catalog } })
const assign = (more: object = {}) =>
  setCatalog({ syllabus: { weeks: [{ assignments: [{ ...assignment, ...more }] }] } })
const exam = { name: "final", seed: 1, topology: {}, script: { title: "Final", exam: {} } } as unknown as Scenario

function savedAttempt(startedAt: number) {
  const body = { type: "play/start", student: "Ada", script: exam.script, attempt: { startedAt } }
  const saved = { sitting: { scenario: "final", student: "Ada" }, branches: [{ inputs: [{ body }] }] }
  return { id: "saved", keptAt: 0, activity: "exam/final/Ada/1", saved } as never
}

describe("the note before an attempt", () => {
  const record = {
    assignment: "a1",
    scenario: "final",
    draw: drawOf(assignment as never, "Ada"),
    startedAt: 5,
    number: 1,
  }
  const worked = { inputs: { count: 1, hash: "" }, score: { points: 0, pointsMax: 1 } }
  const first = "Attempt 1 of 2: counts for your course"
  const unfinished = "Your unfinished attempt counts | You have not finished attempt 1. Starting another run ends it."
  const note = () => piecesOf(screen.getByTestId("attempt-note"))

  test.each([
    ["no run", undefined, false, 2, `${first} | Your best attempt counts.`],
    [
      "an interrupted start",
      {},
      false,
      2,
      `${first} | The start of this attempt was interrupted. Starting again continues it, and uses no other. Your best attempt counts.`,
    ],
    ["an unfinished attempt", worked, true, 2, `${unfinished} | Resume attempt 1`],
    ["the unfinished last one", worked, true, 1, `${unfinished} Runs after that are practice. | Resume attempt 1`],
    [
      "one in another browser",
      worked,
      false,
      2,
      `${unfinished} Its cluster is not in this browser. Open a backup that has it, or hand in so that your instructor can decide.`,
    ],
  ])("describes %s", async (_, run, isSaved, attempts, text) => {
    assign({ attempts })
    if (run) runLog.setState([{ ...record, ...run }] as never, true)
    if (isSaved) savedClusters.setState({ clusters: [savedAttempt(5)] })
    await show(<NextAttemptNote scenario={exam} />)
    expect(note()).toBe(text)
  })

  test("waits for the list of clusters, and resumes an exam without playing it", async () => {
    assign()
    runLog.setState([{ ...record, ...worked }] as never, true)
    savedClusters.setState({ isListed: false })
    await show(<NextAttemptNote scenario={exam} />)
    expect(screen.queryByTestId("attempt-note")).toBeNull()
    act(() => savedClusters.setState({ isListed: true, clusters: [savedAttempt(5)] }))
    await press("Resume attempt 1")
    expect(navigate).toHaveBeenCalledExactlyOnceWith({ type: "cluster", id: "saved", plays: false })
  })
})

describe("an exam's start", () => {
  async function choose(name: string) {
    await press(name)
    return act(async () => vi.mocked(navigate).mock.lastCall?.[0])
  }
  function open(clusters: never[]) {
    vi.spyOn(clusterStore, "all").mockResolvedValue(clusters)
    return show(<ExamStart scenario={exam} />)
  }

  test("begins the first attempt under the student's name", async () => {
    await open([])
    expect(await choose("Start exam")).toMatchObject({ exam: { student: "Ada", attempt: 1, isUntimed: false } })
  })

  test("first asks whether to continue an unfinished attempt or to end it", async () => {
    await open([savedAttempt(5)])
    expect(await choose("Start exam")).toBeUndefined()
    expect(screen.getByRole("alert").textContent).toMatch(/^You have already started this exam/)
    expect(await choose("Continue that attempt")).toEqual({ type: "cluster", id: "saved" })
    expect(await choose("Start a new attempt")).toMatchObject({ exam: { student: "Ada", attempt: 2 }, ends: 5 })
  })

  test("does not ask about an attempt whose start was interrupted", async () => {
    assign()
    const draw = drawOf(assignment as never, "Ada")
    runLog.setState([{ assignment: "a1", scenario: "final", draw, startedAt: 5, number: 1 }], true)
    await open([savedAttempt(5)])
    expect(await choose("Start exam")).toMatchObject({ type: "run" })
  })
})

const task = (name: string, more: object = {}) => ({ name, title: name, domain: "", text: "", pointsMax: 1, ...more })

test("an exam shows its tasks only once it is saved", async () => {
  const taskList = { name: "cka", tasks: [task("scale")] }
  world.setState({ scenarioRun: runOf({ taskList }) })
  navigation.setState({ screen: { type: "exam", status: "opening" } })
  await show(<ExamPane exam={{ student: "Ada", canPause: true } as never} />)
  expect(screen.queryByTestId("tasks")).toBeNull()
  act(() => navigation.setState({ screen: { type: "exam", status: "open", cluster: "c" } }))
  expect(textsAt("[data-testid=tasks] h3")).toEqual(["1. scale"])
})

test.each([
  ["not assigned", true, false, undefined],
  ["assigned and not counted yet", false, true, undefined],
  ["assigned and counted", true, true, "c"],
])("a starting incident that is %s has a preview: %s", async (_, hasPreview, isAssigned, cluster) => {
  if (isAssigned) assign({ kind: "drill" })
  world.setState({ scenarioRun: runOf({ status: "setting" }) })
  const setup = { name: "final", script: { title: "Final", past: "5m" } }
  navigation.setState({ screen: { type: "scenario", status: "opening", setup, cluster } as never })
  await show(<ScenarioPane />)
  expect(screen.queryByTestId("setting") !== null).toBe(hasPreview)
  expect(screen.queryByText(/^Starting the cluster for this scenario/) === null).toBe(hasPreview)
})

test.each([
  ["Not yet", { holdsSince: undefined }],
  ["No symptoms at the moment · 20 seconds left", { awaitsFault: true, within: seconds(120) }],
  ["No violations so far", { awaitsFault: true, mode: "Always" }],
  ["Passing · must hold for 20 seconds more", {}],
  ["Passing · must hold for less than a second more", { stable: seconds(10) }],
  ["Checking", { stable: seconds(9) }],
  ["Checking", { stage: "Fix" }],
])("a goal has the status '%s' at 100 s with %j", async (status, more) => {
  world.setState({ now: seconds(100) })
  const held = { openedAt: 0, holdsSince: seconds(90), stable: seconds(30) }
  const goal = { name: "up", state: "open", mode: "Eventually", text: "", points: 1, remarks: [], ...held, ...more }
  await show(<Goals scenarioRun={runOf({ goals: [goal] })} />)
  expect(screen.getByTestId("standing").textContent.replace(/^Fix\w* · /, "")).toBe(status)
})

describe("a graded task", () => {
  function open(passed: boolean, more: object = {}) {
    setCatalog({
      courses: [{ lessons: ["scale", "expose"].map((id) => ({ id: `about-${id}`, title: id, folder: "" })) }],
    })
    const checks = [true, passed].map((each) => ({ goal: "g", text: "It runs", points: 1, passed: each, why: "" }))
    const solution = [{ line: "kubectl expose deploy web" }]
    const review = { checks, remarks: [], explanation: "", solution, ...more }
    return show(<TaskList list={{ tasks: [task("expose", { points: 0, review })] } as unknown as TaskListView} />)
  }

  test.each([
    [false, ["Try again with hints", "Lesson: expose"]],
    [true, []],
  ])("that has passed (%s) offers %j", async (passed, offers) => {
    await open(passed)
    await act(() => vi.dynamicImportSettled())
    expect(textsAt("[role=group] > :is(button, a)")).toEqual(offers)
  })

  test.each([
    [undefined, "kubectl expose deploy web"],
    ["ssh node-1", "ssh node-1"],
  ])("with the typed solution %s shows '%s'", async (typedSolution, text) => {
    await open(true, { typedSolution })
    expect(textsAt("pre")).toEqual([expect.stringContaining(text)])
  })

  test.each([
    [{ correction: [] }, "The comparison adds nothing to the above."],
    [{ correction: [], mistake: { reason: { say: "port", about: {} } } }, ""],
    [{ correction: [{ say: "port", about: {} }] }, ""],
  ])("is compared with the solution on request, and after %j says '%s'", async (comparison, status) => {
    const report = { type: "diagnosed", stage: "settled", text: "", causes: [], canCompare: true }
    engine.answer = (request) =>
      request.type === "diagnose" ? { ...report, ...(request.wantsComparison && { comparison }) } : undefined
    await show(<CheckFeedback goal="g" why="No endpoints." />)
    expect(textsAt("[data-testid=message], [data-testid=comparison-status]")).toEqual(["No endpoints.", ""])
    await press("Compare with the model solution")
    expect(screen.getByTestId("comparison-status").textContent).toBe(status)
  })
})
