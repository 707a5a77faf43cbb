import { expect, test } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { shop } from "../../dev/testing/scenario-fixtures.ts"
import { validScript } from "../../dev/testing/valid-script.ts"
import { BatchRunner } from "../cluster/batch-runner.ts"
import { defaultTopology } from "../cluster/topology.ts"
import { findingOf } from "./findings/goal-finding.ts"
import { readerOfKernel } from "../cluster/cluster-reader.ts"
import type { RunnerState } from "./run-state.ts"

const runner = new BatchRunner(defaultTopology)
const recent = "traffic('users', duration('3s'))"

/** The mode and condition of a goal, and how it should end. */
type Row = readonly [mode: string, expect: string, state: "passed" | "failed"]

function expectGoals(rps: number, timeline: readonly JsonObject[], rows: readonly Row[]): readonly string[] {
  const goals = rows.map(([mode, condition], i) => ({
    name: `goal-${i}`,
    mode,
    expect: condition,
    ...(mode !== "AtEnd" && { within: "12s" }),
  }))
  const traffic = [{ name: "users", to: "svc/web", rps }]
  const script = validScript({ manifests: [{ name: "shop.yaml", text: shop }], traffic, timeline, goals })
  const { scenarioRun, kernel } = runner.run(script, 1)
  expect(scenarioRun.goals.map(({ mode, text, state }) => [mode, text, state])).toEqual(rows)
  const { runState } = kernel.inspect("director")[0] as RunnerState
  return goals.map(({ name }) => (runState && findingOf(runState, readerOfKernel(kernel), name)?.text) ?? "")
}

test("while every request fails, a percentile is neither low nor high", () => {
  const timeline = [{ name: "remove", at: "2s", do: { kubectl: "scale deployment/web --replicas=0" } }]
  const [finding] = expectGoals(5, timeline, [
    ["AtEnd", `${recent}.p99 < duration('200ms')`, "failed"],
    ["AtEnd", `${recent}.p50 > duration('200ms')`, "failed"],
    ["AtEnd", `${recent}.p99 >= duration('0s')`, "failed"],
    ["AtEnd", `${recent}.p99.getMilliseconds() * 2 <= 400`, "failed"],
    ["AtEnd", `[duration('1ms'), ${recent}.p99].max() < duration('200ms')`, "failed"],
    ["AtEnd", `!(${recent}.p99 < duration('200ms')) && !has(${recent}.p50)`, "passed"],
    ["AtEnd", "traffic('users').p99 < duration('200ms')", "passed"],
    ["Always", `${recent}.p99 < duration('200ms')`, "failed"],
    ["Never", `${recent}.p99 > duration('200ms')`, "failed"],
  ])
  expect(finding).toMatch(/^(\d+) of \1 recent requests to `web` failed.*no response time/)
})

test("a stream without requests meets no goal about its failures, success rate or latency", () => {
  const [finding] = expectGoals(
    1,
    [{ name: "stop", at: "0s", do: { traffic: { name: "users", rps: 0 } } }],
    [
      ["AtEnd", "traffic('users').failed == 0", "failed"],
      ["AtEnd", "traffic('users').success > 0.9", "failed"],
      ["Eventually", "traffic('users').success > 0.9", "failed"],
      ["Always", "traffic('users').failed <= 3", "failed"],
      ["Always", "traffic('users').p99 < duration('1s')", "failed"],
      ["Never", "traffic('users').failed > 0", "failed"],
      ["Never", "traffic('users').success < 0.9", "failed"],
      ["AtEnd", "traffic('users').sent == 0", "passed"],
    ],
  )
  expect(finding).toBe("No request to `web` has been answered.")
})

test("the wait for the first response neither violates a goal, nor counts as an outage that has ended", () => {
  const timeline = [{ name: "remove", at: "5s", do: { kubectl: "scale deployment/web --replicas=0" } }]
  expectGoals(1, timeline, [
    ["Eventually", "traffic('users').success > 0.9", "failed"],
    ["Always", "traffic('users').p99 < duration('1s')", "passed"],
    ["Never", "traffic('users').p99 > duration('1s')", "passed"],
  ])
})

test("a run does not end before the first request that an invariant needs", () => {
  const goals = [
    { name: "up", expect: "deployment('web').ready > 0" },
    { name: "lossless", mode: "Always", expect: "traffic('users').failed == 0" },
  ]
  const traffic = [{ name: "users", to: "svc/web", rps: 1 }]
  const script = validScript({ manifests: [{ name: "shop.yaml", text: shop }], traffic, goals })
  expect(runner.run(script, 1).scenarioRun.goals.map(({ state }) => state)).toEqual(["passed", "passed"])
})

test("a goal without a deadline does not pass before its fault has had time for an effect", () => {
  const timeline = [
    { name: "crash", at: "2s", fault: { kind: "NodeCrash", target: { names: ["node-2"] }, duration: "90s" } },
  ]
  const goals = [
    { name: "recovers", since: "crash", stable: "10s", expect: "node('node-2').ready == 'True'" },
    { name: "unharmed", since: "crash", expect: "node('node-1').ready == 'True'" },
  ]
  const { startedAt = 0, goals: judged } = runner.run(validScript({ timeline, goals }), 1).scenarioRun
  expect(judged.map(({ state }) => state)).toEqual(["passed", "passed"])
  const [recovers = 0, unharmed = 0] = judged.map(({ decidedAt = 0 }) => (decidedAt - startedAt) / 1e6)
  expect(recovers).toBeGreaterThan(102)
  expect(Math.round(unharmed)).toBe(62)
})

const crash = { name: "crash", at: "2s", fault: { kind: "NodeCrash", target: { names: ["node-2"] }, duration: "5s" } }
const unharmed = { name: "unharmed", mode: "Eventually", since: "crash", expect: "node('node-1').ready == 'True'" }

/** The state of the goal `unharmed` at the end of a run, and the second in which it was decided. */
function verdictOf(fields: JsonObject): readonly [state: string | undefined, second: number] {
  const script = validScript({ timeline: [crash], goals: [unharmed], ...fields })
  const { startedAt = 0, goals } = runner.run(script, 1).scenarioRun
  return [goals[0]?.state, Math.round(((goals[0]?.decidedAt ?? 0) - startedAt) / 1e6)]
}

test("a fault that repeats for ever delays a goal only by a minute from its first run", () => {
  expect(verdictOf({ timeline: [{ ...crash, every: "20s" }] })).toEqual(["passed", 62])
})

test.each(["Passed", "Failed"])(
  "a goal that still waits for its fault fails if the run is stopped as %s",
  (verdict) => {
    expect(verdictOf({ stopWhen: [{ when: "since('crash') >= duration('10s')", verdict }] })).toEqual(["failed", 12])
  },
)

test("the wait for a fault ends with an experiment", () => {
  const readouts = [{ label: "Pods", value: "pods().size()" }]
  expect(verdictOf({ experiment: { duration: "20s", readouts } })).toEqual(["passed", 20])
})
