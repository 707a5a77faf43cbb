import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import type { JsonObject } from "../../../../core/base/json.ts"
import { openCatalogue } from "../../../../messages/catalogue.ts"
import type { DraftFiles } from "../../../../worker/protocol/builder.ts"
import { inspectDraft } from "../../../../worker/session/inspect-draft.ts"
import type { ExperimentResponse, SettingValue } from "../../../../worker/protocol/experiment.ts"
import { answerExperimentRequest } from "../../../../worker/session/experiment-job.ts"
import { finishedRunner } from "../../../../world/experiments/experiment-runner.ts"
import { readExperiment } from "../../../../world/experiments/read-experiment.ts"
import { findingOf, rankResults } from "../../../stage/experiment/finding.ts"
import type { Compare, FoundResult } from "./find-result.ts"

openCatalogue()
const { emptyDraft } = await import("../draft-store.ts")
const { experimentSourceOf } = await import("../sources.ts")
const { findResult } = await import("./find-result.ts")
const { slidersWithOfferedRange, valuesIn, withSlider } = await import("./sliders.ts")
const { adviceOn } = await import("./advice.ts")
const { inventoryOf, manifestTexts } = await import("../inventory.ts")
const { goalsOf, rangeOf, readoutOf, rowOf } = await import("./difference-offers.ts")
const { objectOf, specOf, withSpecEdits } = await import("../spec.ts")

const compare: Compare = async (request) => {
  let answer: ExperimentResponse | undefined
  const respond = (response: unknown): void => void (answer = response as ExperimentResponse)
  const environment = { respond, soon: queueMicrotask, wallMillis: () => 0 }
  await answerExperimentRequest({ type: "experiment/compare", id: "", ...request }, environment, () => true)
  return answer?.type === "experiment/compare" ? answer.comparison : undefined
}

function draftWithSlider(manifest: string, field: string, spec: JsonObject = {}): DraftFiles {
  const fields = Object.entries({ manifests: ["app.yaml"], ...spec }).map(([name, value]) => [[name], value] as const)
  const draft = withSpecEdits({ ...emptyDraft, manifests: { "app.yaml": manifest } }, fields)
  const value = valuesIn(draft).find(({ keys }) => keys.at(-1) === field)
  if (!value) throw new Error(`the builder does not offer ${field}`)
  return withSlider(draft, value)
}

async function resultOf(draft: DraftFiles, automatic = { readouts: true, duration: true }): Promise<FoundResult> {
  const found = await findResult(draft, automatic, compare)
  if (!found) throw new Error("the draft does not run")
  return found
}

/** The figure's sentence for one value of its only setting, and whether each goal is met. */
function figureAt(draft: DraftFiles, name: string, value: SettingValue): readonly (string | boolean)[] {
  const setup = readExperiment(experimentSourceOf(draft), { [name]: value })
  if ("problems" in setup) return setup.problems
  const run = finishedRunner(setup).figure
  const sentence = run.status === "done" ? findingOf(rankResults(setup.experiment, [run]), run) : run.problems.join()
  return [sentence, ...run.goals.map(({ isMet }) => isMet)]
}

const job = readFileSync("e2e/inputs/experiments/job.yaml", "utf8")
const web = (fields: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  ${fields}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "nginx:1.27"}]}
`
const withBudget = `${web("")}---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
`
const running = (run: string): JsonObject => ({ timeline: [{ name: "change", at: "30s", do: { run } }] })
const durationOf = (draft: DraftFiles) => objectOf(specOf(draft)["experiment"])["duration"]

test("a Job starts in the run, which is long enough for its last attempt @slow", async () => {
  const { draft, comparison } = await resultOf(draftWithSlider(job, "backoffLimit"))
  expect(durationOf(draft)).toBe("12m")
  expect(figureAt(draft, "backoffLimit", 6)).toEqual(["7 attempts fail, and Job import fails after 647 s"])
  expect((await resultOf(draft)).draft).toBe(draft)

  const goals = comparison.best
    .flatMap((each) => goalsOf(each, readoutOf(each).label))
    .map(({ name, write, limit }) => ({ name, ...write(limit) }))
  expect(goals.map(({ title }) => title)).toEqual([
    "Failed attempts of Job import: at most 4",
    "Failed attempts of Job import: at least 5",
    "Time until Job import fails: under 330 s",
  ])
  const withGoals = withSpecEdits(draft, [[["goals"], goals]])
  expect(figureAt(withGoals, "backoffLimit", 1).slice(1)).toEqual([true, false, true])
  expect(figureAt(withGoals, "backoffLimit", 6).slice(1)).toEqual([false, true, false])
})

test("a drain that a budget blocks never ends @slow", async () => {
  const drain = running("kubectl drain node-1 --ignore-daemonsets")
  const { draft } = await resultOf(draftWithSlider(withBudget, "minAvailable", drain))
  expect(figureAt(draft, "minAvailable", 2)).toEqual([expect.stringMatching(/^kubectl drain takes 1\.\d s$/)])
  expect(figureAt(draft, "minAvailable", 3)).toEqual(["kubectl drain never ends"])
})

test("a command that fails at one end gives its exit code, and does not fail the run @slow", async () => {
  const drain = running("kubectl drain node-1 --ignore-daemonsets --timeout=20s")
  const { draft } = await resultOf(draftWithSlider(withBudget, "minAvailable", drain))
  expect(figureAt(draft, "minAvailable", 3)).toEqual(["kubectl drain takes 20 s, and kubectl drain exits with code 1"])
})

test("a field that takes words becomes choices, and all that is offered is valid @slow", async () => {
  const cronJob = `apiVersion: batch/v1
kind: CronJob
metadata: {name: report}
spec:
  schedule: "* * * * *"
  concurrencyPolicy: Allow
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: busybox, command: [sleep, "150"]}]}}}}
`
  const { draft, comparison } = await resultOf(draftWithSlider(cronJob, "concurrencyPolicy"))
  expect(["Allow", "Forbid", "Replace"].flatMap((policy) => figureAt(draft, "concurrencyPolicy", policy))).toEqual([
    "Up to 3 Pods are ready, and the cluster has 3 completed Jobs",
    "Up to 1 Pod is ready, and the cluster has 3 completed Jobs",
    "Up to 1 Pod is ready, and the cluster has 0 completed Jobs",
  ])
  for (const difference of comparison.differences) {
    const offered = withSpecEdits(draft, [
      [["experiment", "readouts"], [readoutOf(difference)]],
      [["experiment", "rows"], [rowOf(difference)]],
    ])
    expect(inspectDraft(offered).problems).toEqual([])
  }
})

test("a workload goes back to the setup once the author adds a step, from which a wait is then timed @slow", async () => {
  const { draft: started } = await resultOf(draftWithSlider(web("minReadySeconds: 10"), "minReadySeconds"))
  expect(figureAt(started, "minReadySeconds", 15)).toEqual(["Deployment web is Available after 16 s"])
  const step = { name: "restart", at: "30s", do: { run: "kubectl rollout restart deploy/web" } }
  const { draft } = await resultOf(withSpecEdits(started, [[["timeline", 1], step]]))
  expect(specOf(draft)).toMatchObject({ manifests: ["app.yaml"], timeline: [step] })

  const release = running("kubectl set image deploy/web web=nginx:missing")
  const stuck = await resultOf(draftWithSlider(web("progressDeadlineSeconds: 60"), "progressDeadlineSeconds", release))
  expect(figureAt(stuck.draft, "progressDeadlineSeconds", 120)).toEqual([
    "Deployment web is no longer Progressing after 121 s",
  ])
})

const withRange = (draft: DraftFiles, name: string, min: number, max: number): DraftFiles =>
  withSpecEdits(draft, [
    [["experiment", "settings", name, "min"], min],
    [["experiment", "settings", name, "max"], max],
  ])

function adviceFor({ draft, comparison }: FoundResult): string | undefined {
  const spec = specOf(draft)
  const inventory = inventoryOf(manifestTexts(spec, draft.manifests))
  return adviceOn({ spec, inventory }, { comparison, isSearching: false })
}

test("a CronJob's Jobs are counted, for long enough to reach the highest limit @slow", async () => {
  const limit = "successfulJobsHistoryLimit"
  const cronJob = `apiVersion: batch/v1
kind: CronJob
metadata: {name: hello}
spec:
  schedule: "* * * * *"
  ${limit}: 3
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: busybox, command: [date]}]}}}}
`
  const { draft } = await resultOf(withRange(draftWithSlider(cronJob, limit), limit, 0, 10))
  expect([0, 10].flatMap((value) => figureAt(draft, limit, value))).toEqual([
    "The cluster has 0 completed Jobs",
    "The cluster has 10 completed Jobs",
  ])
  expect(slidersWithOfferedRange(specOf(draft))).toEqual([])
})

const work = `apiVersion: batch/v1
kind: Job
metadata: {name: work}
spec:
  completions: 2
  template: {spec: {restartPolicy: Never, containers: [{name: a, image: busybox, command: [sleep, "20"]}]}}
`

test("a result that repeats the setting comes second @slow", async () => {
  const { draft } = await resultOf(draftWithSlider(work, "completions"))
  expect(figureAt(draft, "completions", 4)).toEqual([
    expect.stringMatching(/^Job work completes after \d+ s, and 4 Pods complete$/),
  ])
})

test("a Job that only needs longer than the longest run is not said to never complete @slow", async () => {
  const { comparison } = await resultOf(withRange(draftWithSlider(work, "completions"), "completions", 2, 50))
  const time = comparison.differences.find(({ quantity }) => quantity.type === "condition")
  expect(time && rangeOf(time)).toMatch(/ s to over \d+ s$/)
})

test("what never happens at one end comes first, and a figure about the start needs no fault @slow", async () => {
  const slowStart = web("").replace(
    'image: "nginx:1.27"',
    `image: busybox, command: [sh, -c, "sleep 30; httpd -f -p 8080"],
      startupProbe: {tcpSocket: {port: 8080}, periodSeconds: 5, failureThreshold: 10}`,
  )
  const found = await resultOf(draftWithSlider(slowStart, "failureThreshold"))
  expect(figureAt(found.draft, "failureThreshold", 1)).toEqual([
    expect.stringMatching(/^Deployment web never becomes Available, and containers restart \d+ times$/),
  ])
  expect(found.comparison.best.map(rangeOf)[0]).toMatch(/ s to never$/)
  expect(slidersWithOfferedRange(specOf(found.draft))).toEqual(["failureThreshold"])
  expect(adviceFor(found)).toBeUndefined()
  expect(adviceFor(await resultOf(draftWithSlider(web(""), "replicas")))).toBe("onlyStart")
})

test("the author's own results and duration stay @slow", async () => {
  const draft = draftWithSlider(web(""), "replicas")
  const found = await resultOf(draft, { readouts: false, duration: false })
  expect(found.draft).toBe(draft)
  expect(found.comparison.best.map(readoutOf)).toMatchObject([{ label: "Ready Pods" }])
})
