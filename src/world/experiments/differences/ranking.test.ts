import { describe, expect, test } from "vitest"
import { compareRuns } from "./compare-runs.ts"
import type { Difference, Quantity } from "./contract.ts"
import { isEndless } from "./endless.ts"
import type { ObservedRun, Series } from "./observed-run.ts"
import { bestOf, ranked, type Candidate } from "./ranking.ts"

let count = 0

/** Its `name` is its expression. By default, no two have like values. */
function candidate(
  name: string,
  quantity: object,
  more: Partial<Difference> = {},
  runs?: readonly Series[],
): Candidate {
  const values = [0, 100 * ++count]
  return {
    difference: { quantity: quantity as Quantity, summary: "value", expression: name, values, ...more },
    runs: runs ?? [
      [0, 1],
      [0, 1],
    ],
  }
}

const until = { summary: "until", target: 1 } as const
const namesOf = (all: readonly Candidate[]) => all.map(({ difference }) => difference.expression)
const pods = (name: string, more?: Partial<Difference>) => candidate(name, { type: "pods", count: name }, more)
const ofType = (type: string, more?: Partial<Difference>) => candidate(type, { type }, more)
const rising = Array.from({ length: 40 }, (_, i) => Math.floor(i / 10) + Number(i > 35))
const oneUnfinished = [
  [0, 1],
  [0, 0],
]

test("what users notice comes first, then what objects report, and last how that came about", () => {
  const expected = [
    ofType("failedRequests"),
    ofType("running", until),
    ofType("exitCode"),
    candidate("never reached", { type: "condition" }, { ...until, isEndless: true }),
    candidate("never lost", { type: "condition" }, { ...until, target: 0, isEndless: true }),
    pods("restarts"),
    candidate("growing status", { type: "status" }, {}, [rising, rising]),
    candidate("delayed condition", { type: "condition" }, until),
    ofType("exists"),
    candidate("delayed rollout", { type: "rolledOut" }, until),
    ofType("latency"),
    ofType("condition"),
    pods("ready"),
    pods("terminating", until),
    candidate("unfinished rollout", { type: "rolledOut" }, until, oneUnfinished),
    ofType("jobs"),
    ofType("status"),
    pods("succeeded"),
    candidate("unfinished condition", { type: "condition" }, until, oneUnfinished),
    ofType("objects"),
    candidate("more or fewer", { type: "pods", count: "ready" }, { summary: "while", target: 3 }),
    pods("pending"),
    candidate("constant status", { type: "status" }, {}, [
      [1, 1],
      [2, 2],
    ]),
    ofType("events"),
  ]
  expect(namesOf(ranked(expected.toReversed()))).toEqual(namesOf(expected))
})

test("a difference that repeats a better one is left out", () => {
  const values = [10, 50]
  const all = [pods("ready", { values }), pods("restarts", { values }), ofType("exists", { ...until, values })]
  expect(namesOf(ranked([...all, ofType("rolledOut", { ...until, values: [11, 49] })]))).toEqual(["restarts", "exists"])
  const conditions = ["FailureTarget", "Failed"].map((name) => candidate(name, { type: "condition" }, { values }))
  expect(namesOf(ranked(conditions))).toEqual(["Failed"])
})

test("a difference that repeats a setting gives way only to a result that is worth a clause", () => {
  const setting = pods("restarts", { repeatsSetting: true })
  expect(namesOf(ranked([setting, pods("running")]))).toEqual(["running", "restarts"])
  expect(namesOf(ranked([setting, ofType("jobs")]))).toEqual(["restarts", "jobs"])
})

test.each([
  [
    [pods("restarts"), pods("ready"), ofType("exists", until)],
    ["restarts", "exists"],
  ],
  [[ofType("exists", until), ofType("jobs")], ["exists"]],
  [[ofType("failedRequests"), ofType("exists", until)], ["failedRequests"]],
  [
    [ofType("failedRequests"), ofType("running", until)],
    ["failedRequests", "running"],
  ],
  [
    [
      pods("restarts", { values: [0, 0, 3] }),
      ofType("jobs", { values: [1, 1, 2] }),
      ofType("status", { values: [1, 2, 2] }),
    ],
    ["restarts", "status"],
  ],
  [[pods("restarts", { values: [0, 0, 3] }), ofType("objects", { values: [1, 2, 2] })], ["restarts"]],
  [[], []],
])("the sentence has the best difference, and one that adds to it: %#", (all, expected) => {
  expect(namesOf(bestOf(all))).toEqual(expected)
})

const object = { kind: "Job", name: "a" }
const complete: Quantity = { type: "condition", object, condition: "Complete", expression: "complete", exists: "job" }
const succeeded: Quantity = { type: "status", object, field: "succeeded", expression: "succeeded", exists: "job" }
const failed: Quantity = { type: "failedRequests", stream: "a", expression: "failed" }
const exitCode: Quantity = { type: "exitCode", step: "drain", line: "", expression: "exit" }

/** A run of `length` seconds, in which each quantity is a function of the second. */
function runOf(
  length: number,
  functions: readonly (readonly [Quantity, (second: number) => number | boolean])[],
  seconds = 0,
) {
  const valuesOf = new Map(functions)
  const run = {
    seconds,
    settings: { completions: Number(valuesOf.get(succeeded)?.(length)) },
    startsReady: false,
    steps: new Map(),
    quantities: new Map(functions.map(([quantity]) => [quantity.expression, quantity])),
    get isOver() {
      return this.seconds >= length
    },
    advance() {
      this.seconds += 10
    },
    seriesOf(quantity: Quantity) {
      return Array.from({ length: this.seconds + 1 }, (_, second) => Number(valuesOf.get(quantity)?.(second) ?? 0))
    },
  }
  return run as unknown as ObservedRun
}

describe("a wait", () => {
  const endsAt = (at: number) => runOf(600, [[complete, (second) => second >= at]], 600)
  const stuck = (length: number, lastSuccessAt: number) =>
    runOf(
      length,
      [
        [complete, () => false],
        [succeeded, (second) => second >= lastSuccessAt],
      ],
      length,
    )

  test.each([
    ["is endless after ten quiet minutes", [endsAt(20), stuck(600, 300)], [20, 600], true],
    ["may end after a longer back-off", [endsAt(20), stuck(599, 0)], [20, 599], false],
    ["may end while its object makes progress", [endsAt(20), stuck(600, 301)], [20, 600], false],
    ["may end if the setting delays it in other runs", [endsAt(20), endsAt(200), stuck(600, 0)], [20, 200, 600], false],
    ["that ends in every run is not endless", [endsAt(20), endsAt(20)], [20, 20], false],
  ])("%s", (_, observed, values, expected) => {
    const runs = observed.map((run) => run.seriesOf(complete))
    expect(isEndless(candidate("", complete, { ...until, values }, runs), observed)).toBe(expected)
  })
})

describe("a comparison", () => {
  function compare(runs: readonly ObservedRun[], canGrow = true) {
    const work = compareRuns(runs, { seconds: 100, canGrow })
    for (;;) {
      const step = work.next()
      if (step.done) return step.value
    }
  }
  const endingAt = (...times: number[]) => times.map((at) => runOf(600, [[complete, (second) => second >= at]]))

  test("stops at the author's duration if its result has settled by then", () => {
    const runs = endingAt(10, 40)
    expect(compare(runs)).toMatchObject({
      seconds: 100,
      best: [{ values: [10, 40] }],
      failingSteps: [],
      losesRequests: false,
    })
    expect(runs.map(({ seconds }) => seconds)).toEqual([100, 100])
  })

  test("goes on for a later result, and shows it only if the duration may grow", () => {
    const { seconds, best } = compare(endingAt(10, 200))
    expect(best).toMatchObject([{ values: [10, 200] }])
    expect(seconds).toEqual(240)
    expect(compare(endingAt(10, 200), false)).toMatchObject({ seconds: 100, best: [{ isCutOff: true }] })
    expect(compare(endingAt(10, Infinity)).best).toMatchObject([{ isCutOff: true, isEndless: true }])
  })

  test("leaves out a run that has ended early, and needs two", () => {
    expect(compare([...endingAt(10), runOf(20, [])])).toMatchObject({ differences: [], best: [], seconds: 100 })
  })

  test("says what fails in some run, and which amount only repeats a setting", () => {
    const runs = [0, 1].map((i) =>
      runOf(100, [
        [failed, (at) => (at > 5 ? 9 * i : 0)],
        [exitCode, () => i],
        [succeeded, () => 3 + i],
      ]),
    )
    const { differences, ...rest } = compare(runs)
    expect(rest).toMatchObject({ failingSteps: ["drain"], losesRequests: true, startsReady: false })
    expect(differences.filter(({ repeatsSetting }) => repeatsSetting).map(({ quantity }) => quantity)).toEqual([
      succeeded,
    ])
  })
})
