import { expect, test } from "vitest"
import { experimentLesson } from "../fixtures/experiment-lesson.ts"
import type { ExperimentResponse } from "../protocol/experiment.ts"
import type { WorkerEnvironment } from "./environment.ts"
import { Experiments } from "./experiments.ts"

const source = { file: "size.yaml", files: experimentLesson }
const read = { type: "experiment/read", id: "a", source } as const
const run = { ...read, type: "experiment/run", values: { replicas: 3 } } as const

/** Its wall clock advances by a millisecond whenever it is read. */
function open(onResponse = () => {}) {
  const responses: ExperimentResponse[] = []
  let now = 0
  const experiments = new Experiments({
    respond(response) {
      responses.push(response as ExperimentResponse)
      onResponse()
    },
    soon: (next) => queueMicrotask(next),
    wallMillis: () => ++now,
  } as WorkerEnvironment)
  return { experiments, responses }
}

test("reading gives the experiment and its topology, or the files that it lacks", async () => {
  const { experiments, responses } = open()
  await experiments.handle(read)
  await experiments.handle({ ...read, source: { ...source, files: { "size.yaml": experimentLesson["size.yaml"] } } })
  expect(responses).toMatchObject([
    { type: "experiment/read", id: "a", experiment: { title: "How many Pods" }, topology: { nodes: 1 } },
    { type: "experiment/refused", id: "a", missingFiles: ["web.yaml"] },
  ])
})

test.each([
  [2, false],
  [3, true],
])("a run with %d replicas ends with a link and its goal met: %s @medium", async (replicas, isMet) => {
  const { experiments, responses } = open()
  // A damaged snapshot is ignored.
  await experiments.handle({ ...run, values: { replicas }, wantsLink: true, snapshot: new Uint8Array(4) })
  expect(responses.pop()).toMatchObject({
    id: "a",
    link: expect.any(String),
    run: { status: "done", values: { replicas }, problems: [], goals: [{ title: "Run three Pods", isMet }] },
  })
  expect(responses).toEqual([])
})

test("a request that is cancelled at once gets no response, and others go on", async () => {
  const { experiments, responses } = open()
  const requests = [run, { ...read, id: "b" }, { type: "experiment/cancel", id: "a" }] as const
  await Promise.all(requests.map((request) => experiments.handle(request)))
  expect(responses).toMatchObject([{ id: "b" }])
})

test("a run that is cancelled later sends nothing @medium", async () => {
  const { experiments, responses } = open()
  const running = experiments.handle(run)
  for (let turn = 0; turn < 20; turn++) await Promise.resolve()
  experiments.cancelAll()
  await running
  expect(responses).toEqual([])
})

test("an exception becomes a refusal", async () => {
  const { experiments, responses } = open(() => {
    if (responses.length === 1) throw new Error("Out of memory")
  })
  await experiments.handle(read)
  expect(responses[1]).toEqual({
    type: "experiment/refused",
    id: "a",
    problems: ["Error: Out of memory"],
    missingFiles: [],
  })
})
