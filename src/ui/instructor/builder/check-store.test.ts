import { expect, it, vi } from "vitest"
import { startCheck } from "./check-store.ts"
import type { Model } from "./model.ts"

const workers = vi.hoisted(() => [] as { onerror?: (event: object) => void; isTerminated: boolean }[])

vi.mock("../../../worker/session/start-worker.ts", () => ({
  startWorker() {
    const worker = {
      isTerminated: false,
      postMessage: () => undefined,
      terminate: (): void => void (worker.isTerminated = true),
    }
    workers.push(worker)
    return worker
  },
}))

it("stops at an error of its own worker, and not at one of the worker that it replaced", () => {
  const model = { spec: {}, solution: [], draft: { manifests: {} } } as unknown as Model
  const error = { message: "aborted", preventDefault: () => undefined }
  startCheck(model)
  startCheck(model)
  workers[0]?.onerror?.(error)
  expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, false])
  workers[1]?.onerror?.(error)
  expect(workers[1]?.isTerminated).toBe(true)
})
