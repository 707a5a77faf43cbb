import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import type { WrittenGoal } from "../../../worker/protocol/scenario.ts"
import { connect } from "../../cluster/engine/connection.ts"
import { goalWaitSpeed } from "../../cluster/engine/goal-wait.ts"
import { world } from "../../cluster/engine/world.ts"
import { FakeEngine } from "../../cluster/fixtures/fake-engine.ts"
import { latestCommand } from "../../view-state/terminal-activity.ts"
import { postToElement } from "../element.ts"
import { handleRepairOrder } from "./judge.ts"
import { repairGoal } from "./repair-goal.ts"

vi.mock(import("../element.ts"), () => ({ hostOrigin: () => "https://example.org", postToElement: vi.fn() }))
vi.useFakeTimers()
vi.stubGlobal("requestAnimationFrame", () => 0)

const engine = new FakeEngine()
connect(engine.handle)
const goal = { name: "fixed", expect: "true" } as WrittenGoal

const restart = () => world.setState({ ...world.getInitialState(), booted: {} as never })
beforeEach(() => {
  restart()
  engine.requests.length = 0
  vi.mocked(postToElement).mockClear()
})
afterEach(restart)

/** The cluster has run until this second. Its goal opened at 0 s, unless it is null. */
async function showAt(now: number, state: object | null = {}, end = now) {
  const goals = state ? [{ name: "fixed", state: "open", openedAt: 0, ...state }] : []
  world.setState({
    now: seconds(now),
    end: seconds(end),
    playing: true,
    scenarioRun: { title: "Repair", goals } as never,
  })
  await vi.advanceTimersByTimeAsync(0)
}
const order = (type: "goal/check" | "goal/await") => handleRepairOrder({ type })
const opening = () => handleRepairOrder({ type: "goal/open", title: "Repair", goal })
async function open() {
  const opened = opening()
  await showAt(4)
  await opened
  engine.requests.length = 0
}
const verdicts = () => vi.mocked(postToElement).mock.calls.map(([, message]) => "verdict" in message && message.verdict)
const inputs = () => engine.requests.flatMap((request) => (request.type === "play" ? request.input : []))
const speeds = () => engine.requests.flatMap((request) => (request.type === "pace" ? request.speed : []))

test("a goal opens once its first requests have been answered", async () => {
  const opened = opening()
  await showAt(3)
  expect([repairGoal.getState(), speeds(), verdicts()]).toEqual([undefined, [goalWaitSpeed], []])
  await showAt(3.1)
  expect([await opened, repairGoal.getState(), speeds(), verdicts()]).toEqual([
    true,
    goal,
    [goalWaitSpeed, 1],
    ["unmet"],
  ])
  expect(inputs()).toEqual([{ type: "play/start", script: { title: "Repair", goals: [goal] } }])
})

test.each([
  ["the cluster is restarted", async () => restart()],
  ["the cluster fails", async () => world.setState({ failed: {} as never })],
  ["the runner refuses it", () => showAt(4, null)],
])("a goal does not open if %s", async (_, interrupt) => {
  const opened = opening()
  await interrupt()
  expect([await opened, repairGoal.getState(), verdicts()]).toEqual([false, undefined, []])
})

test("each change of the verdict is reported once, and a pass ends a fast-forward", async () => {
  await open()
  await showAt(5)
  await showAt(6, { holdsSince: 6 })
  await showAt(7, { openedAt: seconds(5) })
  await showAt(8, { openedAt: seconds(5) })
  world.setState({ speed: goalWaitSpeed })
  await showAt(9, { state: "passed" })
  expect([verdicts(), speeds()]).toEqual([["unmet", "checking", "unmet", "passed"], [1]])
})

test.each<[string, object | null, number, object[]]>([
  ["an open goal", {}, 5, [{ type: "play/check", goal: "fixed" }]],
  [
    "a passed goal",
    { state: "passed" },
    5,
    [{ type: "play/update", script: { title: "Repair", goals: [{ name: "fixed-5000000" }] } }],
  ],
  ["a branch without the goal", null, 5, [{ type: "play/start" }]],
  ["the past", {}, 9, []],
])("a check of %s sends what has it judged again", async (_, state, end, sent) => {
  await open()
  await showAt(5, state, end)
  void order("goal/check")
  expect([inputs(), speeds()]).toMatchObject([sent, []])
})

test("the end of a command has an unmet goal checked, until the cluster is restarted", async () => {
  const checksAfterCommand = () => {
    for (const hasEnded of [false, true, true]) latestCommand.setState({ hasEnded })
    return inputs().length
  }
  await open()
  expect(checksAfterCommand()).toBe(1)
  await showAt(5, { state: "passed" })
  expect(checksAfterCommand()).toBe(1)
  restart()
  expect([checksAfterCommand(), repairGoal.getState()]).toEqual([1, undefined])
})

test("a pass from before the written fix does not end the wait for it", async () => {
  await open()
  const awaited = order("goal/await")
  await showAt(7, { state: "passed" })
  await showAt(364)
  expect(inputs()).toHaveLength(1)
  await showAt(364, { state: "passed" })
  expect(await awaited).toBe(true)
})

test("the wait for a fix fails after six minutes", async () => {
  await open()
  const awaited = order("goal/await")
  await showAt(365)
  expect([await awaited, speeds()]).toEqual([false, [goalWaitSpeed, 1]])
})
