// @vitest-environment jsdom
// How the builder turns the differences between runs into a figure. The comparisons are written here, not simulated.
import { act, fireEvent, render, screen } from "@testing-library/react"
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest"
import type { JsonObject } from "../../../../core/base/json.ts"
import { piecesOf, setUpComponents } from "../../../../dev/page-testing/components.ts"
import type { DraftFiles } from "../../../../worker/protocol/builder.ts"
import type { Comparison, Difference, Quantity } from "../../../../worker/protocol/experiment.ts"
import { connect } from "../../../cluster/engine/connection.ts"
import { FakeEngine } from "../../../cluster/fixtures/fake-engine.ts"
import { emptyDraft, newDraft } from "../draft-store.ts"
import { inventoryOf } from "../inventory.ts"
import { useModel } from "../model.ts"
import { currentSpec, itemsOf, objectOf, specOf, withSpecEdits } from "../spec.ts"
import { adviceOn } from "./advice.ts"
import { goalsOf, leadingReadoutOf, rangeOf, readoutOf, rowOf } from "./difference-offers.ts"
import { FigureTab } from "./figure-tab.tsx"
import { findResult, mayFailEdits, type ComparisonRequest } from "./find-result.ts"
import { choicesFor } from "./known-choices.ts"
import { startedFiles, withoutStartSteps, withStartSteps } from "./start-steps.ts"

setUpComponents()

const object = { kind: "Job", name: "work" }
const quantities = {
  ready: { type: "pods", count: "ready", namespace: "default", expression: "ready" },
  attempts: { type: "status", object, field: "failed", expression: "failed", exists: "exists" },
  active: { type: "status", object, field: "active", expression: "active" },
  complete: { type: "condition", object, condition: "Complete", expression: "complete" },
  drain: { type: "running", step: "drain", line: "kubectl -n shop drain node-1", expression: "running" },
  exitCode: { type: "exitCode", step: "drain", line: "kubectl rollout status deploy/web", expression: "code" },
  lost: { type: "failedRequests", stream: "users", expression: "lost" },
} as const satisfies Record<string, Quantity>
const differenceOf = (
  name: keyof typeof quantities,
  summary: Difference["summary"],
  more: Partial<Difference> = {},
): Difference => ({
  quantity: quantities[name],
  summary,
  expression: quantities[name].expression,
  values: [7, 2],
  ...more,
})
const mostReady = differenceOf("ready", "max")
const attempts = differenceOf("attempts", "value")
const comparisonOf = (best: Difference[], more: Partial<Comparison> = {}): Comparison => ({
  best,
  differences: best,
  seconds: 150,
  failingSteps: [],
  losesRequests: false,
  startsReady: true,
  ...more,
})

describe("a difference", () => {
  test.each<[Difference, JsonObject]>([
    [
      mostReady,
      {
        label: "Most ready Pods",
        max: "ready",
        says: { 0: "{} Pods are ready", 1: "up to {} Pod is ready", other: "up to {} Pods are ready" },
      },
    ],
    [
      attempts,
      {
        label: "Failed attempts of Job work",
        value: "failed",
        says: { 1: "{} attempt fails", other: "{} attempts fail" },
      },
    ],
    [
      differenceOf("active", "value"),
      { label: "status.active of Job work", value: "active", says: "status.active of Job work is {}" },
    ],
    [
      differenceOf("exitCode", "value"),
      {
        label: "Exit code of kubectl rollout status",
        value: "code",
        says: "kubectl rollout status exits with code {}",
      },
    ],
    [
      differenceOf("drain", "until", { isEndless: true }),
      {
        label: "Time until kubectl drain ends",
        while: "running",
        says: { unfinished: "kubectl drain never ends", other: "kubectl drain takes {}" },
      },
    ],
    [
      differenceOf("complete", "until", { target: 1 }),
      {
        label: "Time until Job work completes",
        while: "complete",
        says: { unfinished: "Job work has not completed by the end", other: "Job work completes after {}" },
      },
    ],
    [
      differenceOf("ready", "while", { quantity: { ...quantities.ready, namespace: "shop" } }),
      { label: "Time with ready Pods (shop)", while: "ready", says: "there are ready Pods (shop) for {}" },
    ],
  ])("becomes a readout in plain words: %#", (difference, readout) => expect(readoutOf(difference)).toEqual(readout))

  test("has a label of at most 60 characters, and no clause that is too long", () => {
    const quantity = { ...quantities.active, object: { kind: "Job", name: "n".repeat(25) }, field: "f".repeat(40) }
    const { label, says } = readoutOf(differenceOf("active", "value", { quantity }))
    expect([label.length, label.at(-1), says]).toEqual([60, "…", undefined])
  })

  test("begins the sentence with a capital, unless that is a command", () => {
    expect(leadingReadoutOf(mostReady)["says"]).toMatchObject({ other: "Up to {} Pods are ready" })
    expect(leadingReadoutOf(differenceOf("exitCode", "value"))["says"]).toMatch(/^kubectl/)
    expect(leadingReadoutOf(differenceOf("ready", "while"))["says"]).toMatch(/^There/)
  })

  test("becomes a row of its count, or else of its time", () => {
    expect(
      [differenceOf("ready", "until", { expression: "ready < 3" }), differenceOf("drain", "until")].map(rowOf),
    ).toEqual([
      { label: "Ready Pods", value: "ready" },
      { label: "Time until kubectl drain ends", while: "running" },
    ])
  })

  test("has a range", () => {
    const times = [{}, { isCutOff: true }, { isCutOff: true, isEndless: true }].map((more) =>
      differenceOf("drain", "until", more),
    )
    expect([mostReady, ...times].map(rangeOf)).toEqual(["2 to 7", "2 s to 7 s", "2 s to over 7 s", "2 s to never"])
  })

  test.each<[Difference, JsonObject[]]>([
    [
      attempts,
      [
        { title: "A: at most 4", expect: "failed <= 4" },
        { title: "A: at least 5", expect: "failed >= 5" },
      ],
    ],
    [differenceOf("attempts", "max"), [{ title: "A: at most 4", mode: "Always", expect: "!exists || failed <= 4" }]],
    [differenceOf("ready", "min"), [{ title: "A: at least 5", mode: "Always", expect: "ready >= 5" }]],
    [
      differenceOf("drain", "until"),
      [{ title: "A: under 4 s", mode: "Always", expect: "!(running) || since('drain').getSeconds() < 4" }],
    ],
    [
      differenceOf("complete", "until"),
      [{ title: "A: under 4 s", mode: "Always", expect: "!(complete) || elapsed.getSeconds() < 4" }],
    ],
    [differenceOf("ready", "while"), []],
    [differenceOf("lost", "value"), []],
    [differenceOf("exitCode", "value"), []],
  ])("offers goals between its ends: %#", (difference, goals) => {
    expect(goalsOf(difference, "A").map(({ write, limit }) => write(limit))).toEqual(goals)
  })
})

const workloadOf = (kind: string, name: string) =>
  `apiVersion: apps/v1\nkind: ${kind}\nmetadata: {name: ${name}}\nspec:\n  replicas: 3\n  template:\n    spec: {containers: [{name: a, image: nginx}]}\n`
const manifests = {
  "web.yaml": workloadOf("Deployment", "web"),
  "job.yaml": workloadOf("Job", "work"),
  "map.yaml": "kind: ConfigMap",
}
const draftOf = (spec: JsonObject): DraftFiles =>
  withSpecEdits(
    { ...emptyDraft, manifests },
    Object.entries({ manifests: ["map.yaml", "web.yaml"], ...spec }).map(([name, value]) => [[name], value]),
  )
const experiment = { duration: "1m", settings: { n: { label: "N", min: 1, max: 3 } } }
const drain = { name: "drain", at: "30s", do: { run: "kubectl drain node-1" } }
const traffic = [{ name: "users", target: "web" }]

describe("the search for a result", () => {
  /** `answer` is told whether the draft applies its workloads in the run. */
  async function search(
    spec: JsonObject,
    answer: (isStarted: boolean) => Comparison,
    automatic = { readouts: true, duration: true },
  ) {
    const requests: (Omit<ComparisonRequest, "source"> & { spec: JsonObject })[] = []
    const draft = draftOf({ experiment, ...spec })
    const found = await findResult(draft, automatic, async ({ source, ...request }) => {
      const tried = specOf({ ...draft, scenario: source.files[source.file] ?? "" })
      requests.push({ ...request, spec: tried })
      return answer(startedFiles(tried).length > 0)
    })
    return { requests, spec: specOf(found!.draft), isUnchanged: found?.draft === draft }
  }
  const differs = () => comparisonOf([mostReady, attempts])

  test("writes the best differences and a long enough duration, and asks without labels", async () => {
    const { requests, spec } = await search({ timeline: [drain], goals: [{ name: "a" }] }, differs)
    expect(spec["experiment"]).toEqual({
      ...experiment,
      duration: "2m30s",
      readouts: [leadingReadoutOf(mostReady), readoutOf(attempts)],
    })
    expect(requests).toMatchObject([{ seconds: 120, canGrow: true }])
    const asked = requests[0]!.spec
    expect([asked["title"], asked["goals"], objectOf(asked["experiment"])["settings"]]).toEqual([
      undefined,
      undefined,
      { n: { min: 1, max: 3 } },
    ])
  })

  test("leaves the author's own results and duration", async () => {
    const { requests, isUnchanged } = await search({}, differs, { readouts: false, duration: false })
    expect([isUnchanged, requests]).toMatchObject([true, [{ seconds: 60, canGrow: false }]])
  })

  test.each<[string, JsonObject, (isStarted: boolean) => Comparison, string[], number]>([
    ["a Job", { manifests: ["web.yaml", "job.yaml"] }, differs, ["job.yaml"], 1],
    ["the workloads, if nothing else happens", {}, differs, ["web.yaml"], 1],
    ["nothing, if that makes no difference", {}, () => comparisonOf([]), [], 2],
    ["nothing, if traffic makes a difference", { traffic }, differs, [], 2],
    [
      "the workloads, if traffic makes none",
      { traffic },
      (isStarted) => comparisonOf(isStarted ? [mostReady] : []),
      ["web.yaml"],
      2,
    ],
    [
      "the workloads, if they are never ready",
      { traffic },
      () => comparisonOf([mostReady], { startsReady: false }),
      ["web.yaml"],
      2,
    ],
  ])("starts %s in the run", async (_, more, answer, files, comparisons) => {
    const { spec, requests } = await search(more, answer)
    expect([startedFiles(spec), requests.length]).toEqual([files, comparisons])
  })

  test.each([
    [[mostReady], true, [{ label: "Pods of web", pods: "web" }]],
    [[mostReady], false, undefined],
    [[differenceOf("lost", "value"), mostReady], true, undefined],
  ])(
    "replaces the row of requests only if they fail whatever the setting is: %#",
    async (best, losesRequests, rows) => {
      const { spec } = await search({ timeline: [drain] }, () => comparisonOf(best, { losesRequests }))
      expect([objectOf(spec["experiment"])["rows"], itemsOf(objectOf(spec["experiment"]), "readouts").length]).toEqual([
        rows,
        1,
      ])
    },
  )

  test("lets a command fail only if its ending is measured", () => {
    const comparison = comparisonOf([differenceOf("exitCode", "value")], { failingSteps: ["drain", "other"] })
    expect(mayFailEdits({ timeline: [{ name: "other" }, drain] }, comparison)).toEqual([
      [["timeline", 1, "mayFail"], true],
    ])
    expect(mayFailEdits({ timeline: [{ ...drain, mayFail: true }] }, comparison)).toEqual([])
  })

  test("moves files into steps and back, and leaves the author's own steps", () => {
    const own = [{ name: "start", at: "5s", do: { apply: "job.yaml" } }]
    const started = withStartSteps(draftOf({ timeline: own }), ["map.yaml", "web.yaml"])
    const added = ["map.yaml", "web.yaml"].map((apply, i) => ({ name: `start-${i + 2}`, at: "0s", do: { apply } }))
    expect([specOf(started)["manifests"], specOf(started)["timeline"]]).toEqual([undefined, [...own, ...added]])
    expect(specOf(withoutStartSteps(started))).toEqual(specOf(draftOf({ timeline: own })))
  })
})

const start = { name: "start", at: "0s", do: { apply: "web.yaml" } }
test.each<[string | undefined, JsonObject[], Comparison | undefined]>([
  ["endsEarly", [{ ...drain, at: "1m" }], undefined],
  [undefined, [], undefined],
  ["noSteps", [], comparisonOf([])],
  ["noDifference", [drain], comparisonOf([])],
  [undefined, [drain], comparisonOf([mostReady])],
  ["onlyStart", [start], comparisonOf([{ ...mostReady, repeatsSetting: true }])],
  [undefined, [start], comparisonOf([{ ...mostReady, repeatsSetting: true }, attempts])],
])("the advice is %s for the steps %j", (advice, timeline, comparison) => {
  const model = { spec: { experiment, timeline }, inventory: inventoryOf([manifests["web.yaml"]]) }
  expect(adviceOn(model, { comparison, isSearching: false })).toBe(advice)
})

test.each([
  ["spec.concurrencyPolicy", "Forbid", ["Allow", "Forbid", "Replace"]],
  ["spec.strategy.type", "Recreate", ["RollingUpdate", "Recreate"]],
  ["spec.updateStrategy.type", "RollingUpdate", ["RollingUpdate", "OnDelete"]],
  ["spec.suspend", "true", ["false", "true"]],
  ["spec.restartPolicy", "Always", undefined],
  ["data.constructor", "a", undefined],
])("%s with the value %s has the choices %j", (path, value, choices) =>
  expect(choicesFor(path.split("."), value)).toEqual(choices),
)

describe("the Figure tab", () => {
  const engine = new FakeEngine()
  connect(engine.handle)
  beforeEach(() => void vi.useFakeTimers())
  afterEach(() => void vi.useRealTimers())

  const Tab = () => <FigureTab model={useModel()} />
  async function settle() {
    for (let round = 0; round < 4; round++) await act(() => vi.advanceTimersByTimeAsync(400))
  }
  async function open(spec: JsonObject = {}, inspected: object = { valid: {} }) {
    const comparison = comparisonOf([mostReady], { differences: [mostReady, differenceOf("lost", "value"), attempts] })
    engine.requests.length = 0
    engine.answer = ({ type }) => {
      if (type === "scenario/inspect") return { type, problems: [], machines: [], ...inspected }
      return type === "experiment/compare" ? { type, comparison } : undefined
    }
    newDraft(draftOf({ timeline: [drain], ...spec }))
    render(<Tab />)
    await settle()
  }
  const press = (name: string | RegExp) => (fireEvent.click(screen.getByRole("button", { name })), settle())
  const labels = () => itemsOf(objectOf(currentSpec()["experiment"]), "readouts").map(({ label }) => label)

  test("fills in the result of a new slider, and keeps the one that the author then chooses @medium", async () => {
    await open()
    await press("Add slider")
    expect([labels(), objectOf(currentSpec()["experiment"])["duration"]]).toEqual([["Most ready Pods"], "2m30s"])
    expect(piecesOf(screen.getByRole("group", { name: /^These also change/ }))).toBe(
      "These also change with the setting: | Failed attempts of Job work | 2 to 7",
    )
    expect(engine.requests.filter(({ type }) => type === "experiment/compare")).toHaveLength(1)
    expect(engine.requests.at(-1)?.type).toBe("experiment/read")
    await press(/^Failed attempts of Job work/)
    expect(objectOf(currentSpec()["experiment"])["readouts"]).toEqual([
      leadingReadoutOf(attempts),
      readoutOf(mostReady),
    ])
    expect(screen.queryByRole("group", { name: /^These also change/ })).toBeNull()
  })

  test("never changes a figure that was opened", async () => {
    await open({ experiment })
    expect(currentSpec()["experiment"]).toEqual(experiment)
    expect(screen.getByRole("button", { name: /^Most ready Pods/ })).toBeDefined()
  })

  test("offers a found goal first, whose title follows its limit", async () => {
    await open({ experiment })
    await press("Add goal")
    fireEvent.change(screen.getByLabelText("Number"), { target: { value: "6" } })
    expect(currentSpec()["goals"]).toEqual([
      { name: "at-most", title: "Most ready Pods: at most 6", mode: "Always", expect: "ready <= 6" },
    ])
  })

  test("names the field of an error as its form does, and runs nothing", async () => {
    const problems = ["spec.experiment.settings.n.max", "spec.experiment.duration"].map((path) => ({
      path,
      message: "too large",
    }))
    await open({ experiment }, { problems })
    expect(piecesOf(screen.getByRole("alert"))).toBe("n, Max: too large | duration: too large")
    expect(engine.requests.filter(({ type }) => type.startsWith("experiment/"))).toEqual([])
  })
})
