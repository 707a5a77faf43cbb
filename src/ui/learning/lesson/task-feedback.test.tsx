// @vitest-environment jsdom
import { act, render, screen } from "@testing-library/react"
import { userEvent } from "@testing-library/user-event"
import type { ComponentProps } from "react"
import { beforeEach, describe, expect, test, vi } from "vitest"
import { micros } from "../../../core/base/time.ts"
import { setUpComponents } from "../../../dev/page-testing/components.ts"
import type { Lesson } from "../../../teaching/lessons/contract.ts"
import type { GoalReport, ScenarioRunView } from "../../../worker/protocol/scenario.ts"
import { connect, run } from "../../cluster/engine/connection.ts"
import { world } from "../../cluster/engine/world.ts"
import { FakeEngine } from "../../cluster/fixtures/fake-engine.ts"
import { coachStore, type Note } from "../../tools/coach/store.ts"
import { activeDraft, createDraft, type Draft, type DraftWork } from "../../tools/editor/draft.ts"
import type { Mark } from "../../tools/editor/marks.ts"
import type { Message } from "../../tools/why/choose-message.ts"
import { failedCheck } from "../../view-state/failed-check.ts"
import { settings } from "../../view-state/settings.ts"
import { TaskMessageSlot } from "../../widgets/slot.tsx"
import { StepMessage, type MessageProps } from "./step-message.tsx"
import { TaskFeedback } from "./task-feedback.tsx"
import { feedbackState } from "./task-messages.ts"

setUpComponents()
const engine = new FakeEngine()
connect(engine.handle)

beforeEach(() => {
  engine.requests.length = 0
  world.setState(world.getInitialState())
  activeDraft.setState({ store: createDraft(), work: undefined })
  coachStore.setState({ note: undefined })
  failedCheck.setState({ text: "" })
  settings.setState({ coach: true })
})

type Goal = ScenarioRunView["goals"][number]
const advice = "The Service has no endpoints."
const goalWith = (more: object = {}) => ({ name: "served", state: "open", why: advice, ...more }) as Goal
const message = () => screen.queryByTestId("message")?.textContent
const button = (name: string | RegExp) => screen.queryByRole("button", { name })
const press = (name: string | RegExp) => userEvent.click(screen.getByRole("button", { name }))

test.each([
  ["no goal", undefined, "", "silent"],
  ["no goal", undefined, "asked", "early"],
  ["a goal that waits", { state: "waiting" }, "acted", "silent"],
  ["a goal that waits", { state: "waiting", openingStep: {} }, "asked", "early"],
  ["a goal that waits", { state: "waiting" }, "asked past", "rewound"],
  ["a countdown", { state: "waiting", openingStep: { dueAt: 0 } }, "asked past", "beforeCountdown"],
  ["an open goal", {}, "", "silent"],
  ["an open goal", {}, "acted", "diagnosing"],
  ["an open goal", {}, "acted past", "silent"],
  ["an open goal", {}, "asked past", "diagnosing"],
  ["a goal that holds", { holdsSince: 0 }, "asked acted", "silent"],
  ["a passed goal", { state: "passed" }, "asked acted", "silent"],
  ["a failed goal", { state: "failed" }, "past", "diagnosing"],
])("the feedback on %s (%j) after '%s' is %s", (_, goal, done, state) => {
  const activity = { isAsked: done.includes("asked"), hasActed: done.includes("acted"), isPast: done.includes("past") }
  expect(feedbackState(goal && goalWith(goal), activity)).toBe(state)
})

describe("a task's feedback", () => {
  const lesson = {
    id: "services",
    steps: [{ type: "check", goal: "served", blocks: [], hints: [] }],
  } as unknown as Lesson
  const questions = () => engine.requests.filter(({ type }) => type === "diagnose")
  const sendInput = () => act(async () => void run("kubectl get pods"))

  async function open(
    report: Partial<GoalReport> | undefined,
    props: Partial<ComponentProps<typeof TaskFeedback>> = {},
    goal: object = {},
  ) {
    world.setState({ scenarioRun: { goals: [goalWith({ name: "other", why: "" }), goalWith(goal)] } as never })
    engine.answer = ({ type }) =>
      type === "diagnose" && report
        ? { type: "diagnosed", stage: "settled", text: "", causes: [], ...report }
        : undefined
    await act(async () => {
      render(
        <>
          <TaskMessageSlot.Place />
          <TaskFeedback lesson={lesson} step={0} goal="served" checks={0} {...props} />
        </>,
      )
    })
  }

  test("appears by itself once the learner's change has settled, and offers a restart", async () => {
    const onStage = vi.fn()
    await open({}, { onStage })
    expect([message(), questions()]).toEqual([undefined, []])
    await sendInput()
    expect(message()).toBe(advice)
    expect(questions()).toMatchObject([{ goal: "served" }])
    expect(questions()[0]).not.toHaveProperty("wantsComparison")
    expect(onStage).toHaveBeenLastCalledWith("settled")
    expect(button("Restart this step")).not.toBeNull()
    expect(failedCheck.getState().text).toBe(advice)
  })

  test("is silent while a change takes effect, unless the learner asks", async () => {
    await open({ stage: "settling" })
    await sendInput()
    expect([message(), questions().length]).toEqual([undefined, 1])
  })

  test.each([
    [undefined, {}, "Checking…"],
    [{ stage: "settling" }, {}, "Waiting for your change to take effect…"],
    [{ stage: "unattempted" }, {}, advice],
    [{ stage: "unattempted" }, { why: "" }, "The check does not pass yet, and has found no cause."],
    [{}, { state: "waiting" }, "This check has not started yet. Make your changes, then resume the simulation."],
    [{}, { holdsSince: 5 }, undefined],
    [{}, { state: "failed" }, advice],
    [{ stage: "checking" }, { state: "failed" }, undefined],
  ] as const)("after Check, with the report %j on the goal %j, says %s", async (report, goal, text) => {
    await open(report, { checks: 1 }, goal)
    expect(message()).toBe(text)
    expect(button("Restart this step")).toBeNull()
  })

  test("does not report to the instructor that the learner waits", async () => {
    await open({ stage: "settling" }, { checks: 1 })
    expect(failedCheck.getState().text).toBe("")
  })

  test("asks for a comparison on Check", async () => {
    await open({}, { checks: 1 })
    expect(questions()).toMatchObject([{ goal: "served", wantsComparison: true, task: { position: 0 } }])
  })

  test("ignores a Check whose reason is from before the change", async () => {
    await open({}, { checks: 1, isOutdated: true })
    expect([message(), questions()]).toEqual([undefined, []])
  })

  test("says that the learner has rewound to before the task", async () => {
    world.setState({ now: micros(1), end: micros(2) })
    await open({}, { checks: 1 }, { state: "waiting" })
    expect(message()).toMatch(/^You rewound to before this task began/)
  })

  test("shows the right value only on request", async () => {
    await open({ answer: "Use port `8080`." }, { checks: 1 })
    expect(screen.queryByText(/Use port/)).toBeNull()
    await press("Show the correction (a hint)")
    expect(document.activeElement?.textContent).toBe("Use port 8080.")
    expect(button(/Show the correction/)).toBeNull()
  })

  test("keeps the check's finding behind Details", async () => {
    await open({ text: "The request timed out." }, { checks: 1, isRequirement: true })
    expect([message(), screen.queryByText("The request timed out.")]).toEqual([advice, null])
    await press("Details")
    expect(screen.getByTestId("message-details").textContent).toBe("The request timed out.")
    expect(button("Details")?.getAttribute("aria-expanded")).toBe("true")
    expect(failedCheck.getState().text).toBe(advice)
  })

  test("puts what a test saw under the advice", async () => {
    await open({ text: "3 requests failed.", isOfTest: true }, { checks: 1 })
    expect([message(), screen.getByTestId("message-evidence").textContent]).toEqual([advice, "3 requests failed."])
    expect(button("Details")).toBeNull()
  })

  test.each([true, false])("asks for the path only if there is one: %s", async (hasPath) => {
    await open({ ...(hasPath && { hasPath }), path: { tracks: [] } }, { checks: 1 })
    expect(questions().map((question) => "wantsPath" in question)).toEqual(hasPath ? [false, true] : [false])
    expect(button("Show where it stops") !== null).toBe(hasPath)
  })
})

describe("a step's one message", () => {
  const text = "apiVersion: v1\nkind: Pod\nspec:\n  replica: 2\n"
  const mark: Mark = { line: 4, column: 3, endColumn: 10, severity: "error", message: 'unknown field "replica"' }
  const ofGoal: Message[] = [{ rank: "observed", source: "advice", text: advice }]
  const note = { text: "Create the Namespace first.", place: "editor", fixes: [] } as unknown as Note
  const refused = (stderr: string): Partial<Draft> => ({
    applied: { text, isListed: false, finished: { line: "kubectl apply", stdout: "", stderr, documents: [], exit: 1 } },
  })
  const urgency = () => screen.getByRole("status").dataset["feedback"]

  function open(draft: Partial<Draft>, work: DraftWork | undefined, props: MessageProps = { ofGoal }) {
    const store = createDraft(text)
    store.setState(draft)
    activeDraft.setState({ store, work })
    render(
      <>
        <TaskMessageSlot.Place />
        <StepMessage {...props}>
          <button type="button">Of the goal</button>
        </StepMessage>
      </>,
    )
  }

  test("stays on the goal while a line is half typed", () => {
    open({ marks: [mark] }, "edited")
    expect([message(), urgency()]).toEqual([advice, ""])
    expect(button("Of the goal")).not.toBeNull()
    expect(button(/line 4/)).toBeNull()
  })

  test("is the error in the text after Check, without the goal's buttons", () => {
    open({ marks: [mark] }, "checked")
    expect(message()).toBe("Line 4: There is no field replica. Check its spelling and its indentation.")
    expect(urgency()).toBe("urgent")
    expect([button(/line 4/) !== null, button("Of the goal")]).toEqual([true, null])
  })

  test("is not spoken at once while the learner edits a refused text", () => {
    open({ marks: [mark], ...refused("error") }, "edited")
    expect([message()?.slice(0, 7), urgency()]).toEqual(["Line 4:", ""])
  })

  test.each([
    [true, "Line 4: Move it.", true],
    [false, "Line 4: There is no field replica. Check its spelling and its indentation.", false],
  ])("has the coach's hint and quick fix only if the coach is on: %s", (coach, expected, hasFix) => {
    settings.setState({ coach })
    open({ marks: [{ ...mark, hint: "Move it.", fix: { type: "move" } as Mark["fix"] }] }, "checked")
    expect([message(), screen.queryByTestId("quick-fix") !== null, button(/line 4/) === null]).toEqual([
      expected,
      hasFix,
      hasFix,
    ])
  })

  test.each([
    [true, note.text],
    [false, 'namespaces "shop" not found'],
  ])("prefers the coach, if it is on (%s), to the server's refusal", (coach, expected) => {
    settings.setState({ coach })
    coachStore.setState({ note })
    open(refused('Error from server (NotFound): namespaces "shop" not found'), "submitted")
    expect(message()).toContain(expected)
    expect([urgency(), button("Of the goal")]).toEqual(["urgent", null])
  })

  test("prefers an error in the text to the coach", () => {
    coachStore.setState({ note })
    open({ marks: [mark] }, "checked")
    expect(message()).toMatch(/^Line 4/)
  })

  test.each([
    [undefined, "The command failed."],
    ["edited", advice],
  ] as const)("names a failed command unless the editor knows better: %s", (work, expected) => {
    open({}, work, { ofGoal: [{ rank: "refused", source: "failure", text: "The command failed." }, ...ofGoal] })
    expect(message()).toBe(expected)
  })

  test("counts a correction as help", async () => {
    const onHelp = vi.fn()
    open({}, undefined, { ofGoal: [{ rank: "observed", source: "advice", text: advice, correction: "80" }], onHelp })
    await press(/Show the correction/)
    expect(onHelp).toHaveBeenCalledOnce()
  })

  test("is absent if there is nothing to say", () => {
    open({}, undefined, {})
    expect(screen.queryByRole("status")).toBeNull()
  })
})
