import { readFileSync } from "node:fs"
import { assert, expect, test } from "vitest"
import { openCatalogue } from "../messages/catalogue.ts"
import { runResultsText } from "../messages/history-text.ts"
import { runForAuthor, type AuthorRun } from "../world/experiments/author-run.ts"
import { readExperiment } from "../world/experiments/read-experiment.ts"

openCatalogue()

const readInput = (name: string): string => readFileSync(`e2e/inputs/experiments/${name}`, "utf8")

/** Runs pods201.yaml with a goal, readouts, and these replacements in its files. */
function run(...edits: readonly (readonly [from: string | RegExp, to: string])[]): AuthorRun {
  const more = `    readouts:
    - {label: Lost, value: traffic('users').failed}
    - {label: Success, min: traffic('users').success}
    - {label: Slow, while: traffic('users').p99 > duration('1s')}
  goals: [{name: lossless, expect: traffic('users').failed == 0}]`
  const edited = (text: string): string => edits.reduce((result, [from, to]) => result.replace(from, to), text)
  const files = {
    "a.yaml": edited(readInput("pods201.yaml") + more),
    "pods201-app.yaml": edited(readInput("pods201-app.yaml")),
  }
  const setup = readExperiment({ file: "a.yaml", files })
  assert("plan" in setup, JSON.stringify(setup))
  return runForAuthor(setup)
}

const small = [
  ["replicas: 201", "replicas: 2"],
  ["60s", "8s"],
] as const
const withStep = (kubectl: string, more = ""): readonly [RegExp, string] => [
  /fault: .*/,
  `do: {kubectl: ${kubectl}}${more}}`,
]

function expectNoResult(result: AuthorRun, problem: string): void {
  expect(result).toMatchObject({
    status: "failed",
    problems: [expect.stringContaining(problem)],
    readouts: [{ value: null }, { value: null }, { value: null }],
    goals: [{ isMet: false }],
    figure: { results: [] },
  })
  expect(runResultsText(result)).toMatch(/^No result/)
}

test("a run that a limit has stopped has no result @slow", () => expectNoResult(run(), "at most 200 Pods"))

test("a run whose step has failed has no result, unless the step may fail @medium", () => {
  const command = "rollout restart deployment/wbe"
  expectNoResult(run(...small, withStep(command)), "not found")
  expect(run(...small, withStep(command, ", mayFail: true"))).toMatchObject({
    status: "done",
    problems: [],
    goals: [{ isMet: true }],
  })
})

test("a run whose fault has no target has no result @medium", () =>
  expectNoResult(run(...small, ["selector: app=web", "selector: app=wbe"]), "the target matches nothing"))

test("a run without requests has no count of failures, no rate and no percentile @slow", () => {
  expect(
    run(...small, ["rps: 4", "rps: 1"], [/at: 5s.*/, "at: 0s, do: {traffic: {name: users, rps: 0}}}"]),
  ).toMatchObject({
    status: "done",
    unmeasured: expect.arrayContaining(["no request of users ended during the run"]),
    goals: [{ isMet: false }],
    figure: { results: [{ value: null }, { value: null }, { value: null }] },
  })
})

test("a step that may fail is still warned of for other mistakes @medium", () => {
  const step = '{run: "echo {{ word }}; false"}, mayFail: true}'
  const result = run(
    ...small,
    [/fault: .*/, `do: ${step}`],
    ["  traffic:", "  params: {word: {value: '1'}}\n  traffic:"],
  )
  expect(result).toMatchObject({ status: "done", problems: [expect.stringContaining("is not replaced")] })
})
