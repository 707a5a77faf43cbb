import { describe, expect, test } from "vitest"
import { historyWith, laneWith, span } from "../../dev/testing/stored-history.ts"
import type { Lane } from "../history/contract.ts"
import { failedAuthorRun, type AuthorRun } from "./author-run.ts"
import { valuesText } from "./grid.ts"
import { checkExperiment } from "./check-experiment.ts"
import { meetsGoals } from "./contract.ts"

const done: AuthorRun = { ...failedAuthorRun({}, []), status: "done" }
const goals = (...met: boolean[]) => ({ goals: met.map((isMet) => ({ title: "Goal", isMet })) })

/** Checks a slider `n` from 1 to 3. `resultOf` replaces the simulation, and gets the seed as 0, 1 or 2. */
function check(resultOf: (n: number, seed: number) => Partial<AuthorRun>, experiment = {}, more = {}) {
  const spec = {
    cluster: { profile: 5 },
    goals: [{ name: "goal", expect: "n > 1" }],
    experiment: { duration: "10s", settings: { n: { min: 1, max: 3 } }, ...experiment },
    ...more,
  }
  const text = JSON.stringify({ apiVersion: "orrery.dev/v1alpha1", kind: "Scenario", metadata: { name: "a" }, spec })
  return checkExperiment(
    { file: "a.yaml", files: { "a.yaml": text } },
    {
      seeds: 3,
      simulate: ({ chosen, scenario }, seed) => ({
        ...done,
        values: chosen.values,
        ...resultOf(Number(chosen.values["n"]), seed - scenario.seed),
      }),
    },
  )
}

test("the check changes one setting at a time, to each choice and each end of a slider, and then tries the solution", () => {
  const settings = { n: { min: 1, max: 5, value: 2 }, mode: { choices: ["a", "b", "c"] } }
  const { checked } = check(() => ({}), { settings, solution: { n: 4, mode: "c" } })
  expect(checked.map(({ values }) => valuesText(values))).toEqual([
    "n=2 mode=a",
    "n=1 mode=a",
    "n=5 mode=a",
    "n=2 mode=b",
    "n=2 mode=c",
    "n=4 mode=c",
  ])
})

test("each end runs with each seed unless it fails, and the values between them run once", () => {
  const runs: string[] = []
  check((n, seed) => {
    runs.push(`n=${n} seed ${seed}`)
    return { status: n === 3 ? "failed" : "done" }
  })
  expect(runs).toEqual(["n=1 seed 0", "n=1 seed 1", "n=1 seed 2", "n=3 seed 0", "n=2 seed 0"])
})

describe("the luck check", () => {
  const warning = (label: string, direction: string) =>
    `with n=3, "${label}" is ${direction} than in the first run only with some seeds`

  // The readout of each seed, in the first run and with the other value.
  test.each([
    ["accepts a rise with every seed", [10, 10, 10], [20, 11, 30], undefined],
    ["accepts a fall with every seed", [10, 10, 10], [2, 9, 0], undefined],
    ["compares runs of the same seed", [10, 1, 50], [20, 2, 60], undefined],
    ["warns of a rise that one seed reverses", [10, 10, 10], [20, 20, 9], "higher"],
    ["warns of a fall that one seed reverses", [10, 10, 10], [2, 11, 2], "lower"],
    ["warns of a difference that one seed lacks", [10, 10, 10], [20, 10, 20], "higher"],
    ["ignores a difference of a fifth", [100, 10, 10], [120, 5, 5], undefined],
    ["warns of a difference of more than a fifth", [100, 10, 10], [121, 5, 5], "higher"],
    ["ignores a small difference between negative values", [-10, 0, 0], [-11, 0, 0], undefined],
    ["warns of any difference from zero", [0, 0, 0], [1, 0, 1], "higher"],
    ["ignores differences that the reader does not see", [0, 10, 10], [0, 20, 0], undefined],
    ["ignores a readout that is not a number", [false, false, false], [true, false, true], undefined],
  ])("%s", (_, first, other, direction) => {
    const report = check((n, seed) => ({
      readouts: [{ label: "Pods", unit: "", value: (n === 1 ? first : other)[seed] ?? null }],
    }))
    expect(report).toMatchObject({ errors: [], warnings: direction ? [warning("Pods", direction)] : [] })
  })

  test("also compares the failed requests of all streams together", () => {
    const stream = (failed: number) => ({ name: "users", succeeded: 0, failed, errors: {}, counts: [] })
    const { warnings } = check((n, seed) => ({
      history: historyWith({ traffic: [1, n === 3 && seed === 0 ? 0 : 9, 1].map(stream) }),
    }))
    expect(warnings).toEqual([warning("failed requests", "lower")])
  })
})

test("a run meets its goals if it is done, has some, and meets all of them", () => {
  expect(meetsGoals({ ...done, ...goals(true, true) })).toBe(true)
  expect(meetsGoals({ ...done, ...goals(true, false) })).toBe(false)
  expect(meetsGoals({ ...done, ...goals(true), status: "failed" })).toBe(false)
  expect(meetsGoals(done)).toBe(false)
})

// For n = 1, 2 and 3, a plus sign marks each seed that meets the goal.
test.each([
  [["---", "---", "+++"], undefined, undefined],
  [["--+", "---", "+++"], undefined, "already meets"],
  [["---", "---", "++-"], undefined, "no run met"],
  [["---", "+++", "---"], undefined, "no run met"],
  [["---", "+++", "---"], { n: 2 }, undefined],
  [["---", "+-+", "+++"], { n: 2 }, "solution does not meet"],
])("the results %j with the solution %j give the error %j", (results, solution, error) => {
  const { errors } = check((n, seed) => goals(results[n - 1]?.[seed] === "+"), { solution })
  expect(errors).toEqual(error ? [expect.stringContaining(error)] : [])
})

test("each problem is reported once, with the first values that had it, and instead of the goals", () => {
  const { errors } = check((n, seed) => ({ ...goals(false), problems: [n === 3 && seed === 2 ? "rare" : "common"] }))
  expect(errors).toEqual(["with n=1: common", "with n=3: rare"])
})

describe("the check warns", () => {
  test("of a setting that is not used, even if its name is part of a word", () => {
    const { warnings } = check(() => ({}), { settings: { n: { max: 1 }, go: { max: 1 } } })
    expect(warnings).toEqual([expect.stringContaining("no placeholder uses the setting go")])
  })

  test("once of a feature that is not simulated, even if only some runs use it", () => {
    expect(check((n) => ({ notSimulated: n > 1 ? ["KEDA is not simulated"] : [] })).warnings).toEqual([
      "KEDA is not simulated",
    ])
  })

  test("of a single value with which a run starts without ready Pods", () => {
    const lanesOf = (n: number) => [laneWith("a", { spans: [span(0, 100, n === 2 ? "Pending" : "Ready")] })]
    expect(check((n) => ({ history: historyWith({ lanes: lanesOf(n) }) })).warnings).toEqual([
      expect.stringContaining("with n=2, a Pod is not ready"),
    ])
  })

  const drawn = (n: number, value: number, more = {}): Partial<AuthorRun> => ({
    figure: { ...done.figure, status: "done", values: { n }, results: [{ value }], ...more },
  })

  test.each([
    [[1, 2, 3, 3, 3], ["n=3 to 5"]],
    [[100, 101, 100, 50, 10], ["n=1 to 3"]],
    [[1, 1, 2, 2, 3], []],
  ])("of a slider whose results %j stand still from %j", (results, stretches) => {
    const { warnings } = check((n) => drawn(n, results[n - 1] ?? 0), { settings: { n: { min: 1, max: 5 } } })
    expect(warnings).toEqual(stretches.map((each) => expect.stringContaining(`nothing visible changes from ${each}`)))
  })

  test("of a row that is empty in all runs", () => {
    const rows = [{ type: "lanes", key: "experiment.rows[0]", label: "Pods", of: "pods", lanes: [] }]
    expect(check((n) => drawn(n, n, { rows })).warnings).toEqual([
      expect.stringContaining("rows[0] has nothing to draw"),
    ])
  })

  test("of a band that excludes a run which meets the goals", () => {
    const readouts = [{ label: "Size", value: "n", goal: { atMost: 2 } }]
    expect(check((n) => drawn(n, n, goals(n > 1)), { readouts }).warnings).toEqual([
      expect.stringMatching(/n=3.*"Size" lies outside/),
    ])
  })

  test("of a step at the end of the run", () => {
    const timeline = ["9s", "10s"].map((at) => ({ name: `at-${at}`, at, do: { say: "Hello" } }))
    expect(check(() => ({}), {}, { timeline }).warnings).toEqual([expect.stringContaining("at-10s comes too late")])
  })

  test("of a readout without a value only if no run has one", () => {
    expect(check((n, seed) => ({ unmeasured: n === 3 && seed === 2 ? ["a"] : ["a", "b"] })).warnings).toEqual(["a"])
  })

  test.each<[string, boolean, Partial<Lane>]>([
    ["a Pod that is not ready at the start", true, { spans: [span(0, 5, "Pending"), span(5, 100, "Ready")] }],
    ["a Pod that breaks later", false, { spans: [span(0, 5, "Ready"), span(5, 100, "Error")] }],
    ["a Pod that is created later", false, { spans: [span(5, 100, "Pending")] }],
    ["a completed Pod", false, { spans: [span(0, 100, "Completed")] }],
    ["a Node that is not ready", false, { type: "node", spans: [span(0, 100, "Unknown")] }],
  ])("of %s: %s", (_, warns, lane) => {
    const { warnings } = check(() => ({ history: historyWith({ lanes: [laneWith("a"), laneWith("b", lane)] }) }))
    expect(warnings).toEqual(warns ? [expect.stringContaining("not ready when the clock starts")] : [])
  })
})

test.each([
  [5, {}, "p99", true],
  [5, { arrivals: "random" }, "p99", false],
  [5, {}, "failed", false],
  [6, {}, "p50", false],
  [6, { arrivals: "even" }, "p50", true],
])("on profile %d with %j, a readout of %s gets a warning about even arrivals: %s", (profile, own, field, warns) => {
  const readouts = [{ label: "Result", value: `traffic('users').${field}` }]
  const traffic = [{ name: "users", to: "10.96.0.7:80", rps: 1, ...own }]
  const { warnings, errors } = check(() => ({}), { readouts }, { cluster: { profile }, traffic })
  expect(errors).toEqual([])
  expect(warnings.some((text) => text.includes("even arrivals"))).toBe(warns)
})
