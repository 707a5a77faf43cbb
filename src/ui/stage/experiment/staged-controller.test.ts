// @slow
import { expect, onTestFinished, test, vi } from "vitest"
import { experimentLesson } from "../../../worker/fixtures/experiment-lesson.ts"
import type { WorkerResponse } from "../../../worker/protocol/protocol.ts"
import { answerExperimentRequest } from "../../../worker/session/experiment-job.ts"
import { runKey, type ExperimentServices } from "./experiment-store.ts"
import { controllerOf, solvingValues } from "./staged-controller.ts"

const listeners = new Set<(response: WorkerResponse) => void>()
const respond = (response: WorkerResponse): void => listeners.forEach((listener) => listener(response))
const services: ExperimentServices = {
  engine: {
    send(request) {
      if (request.type === "experiment/read" || request.type === "experiment/run")
        void answerExperimentRequest(
          request,
          { respond, soon: (next) => void setTimeout(next), wallMillis: Date.now },
          () => true,
        )
    },
    listen(listener) {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
  },
}

test("a figure starts with the saved values, and only a chosen run solves it", async () => {
  const staged = { source: { file: "size.yaml", files: experimentLesson }, values: { replicas: 2 } }
  const controller = controllerOf(staged, services)
  const { getState } = controller.store
  onTestFinished(controller.start())
  await vi.waitUntil(() => getState().runs.get(runKey({ replicas: 3 }))?.status === "done", 60_000)
  expect(getState().values).toEqual({ replicas: 2 })
  expect(solvingValues(getState())).toBeUndefined()
  controller.choose("replicas", 3)
  expect(solvingValues(getState())).toEqual({ replicas: 3 })
  expect(controllerOf({ ...staged }, services)).toBe(controller)
  expect(controllerOf({ ...staged, attempt: 2 }, services)).not.toBe(controller)
})
