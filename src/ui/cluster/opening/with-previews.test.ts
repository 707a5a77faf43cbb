import { expect, test, vi } from "vitest"
import type { EngineHandle, PreparedCluster, WorkerResponse } from "../../../worker/protocol/protocol.ts"
import { FakeEngine } from "../fixtures/fake-engine.ts"
import { withPreviews, isAwaitingEngine } from "./with-previews.ts"

const prepared = { booted: { type: "booted" }, frame: { type: "frame" } } as PreparedCluster
const caughtUp = { type: "booted", id: 1 }

function openPage() {
  const engine = new FakeEngine()
  const requestFrame = vi.fn<EngineHandle["requestFrame"]>()
  const handle = withPreviews({ ...engine.handle, requestFrame })
  const received: string[] = []
  handle.listen(({ type }) => received.push(type))
  const respond = (...responses: readonly object[]): void =>
    responses.forEach((each) => engine.respond(each as WorkerResponse))
  const boot = (id = 1): void => handle.send({ type: "boot", id, seed: 1, topology: {}, prepared })
  return { engine, requestFrame, handle, received, respond, boot }
}

test("a prepared cluster is shown at once, and the engine continues it with the user's early actions", () => {
  const { engine, requestFrame, handle, received, respond, boot } = openPage()
  boot()
  expect(received.splice(0)).toEqual(["booted", "frame"])
  handle.send({ type: "run", run: "1", line: "ls", follow: false })
  handle.requestFrame([], undefined)
  expect(engine.requests.map(({ type }) => type)).toEqual(["boot", "run"])
  expect(requestFrame).not.toHaveBeenCalled()
  expect(isAwaitingEngine.getState()).toBe(true)
  respond(caughtUp, { type: "frame" })
  expect(isAwaitingEngine.getState()).toBe(false)
  expect(requestFrame).toHaveBeenCalledOnce()
  expect(received).toEqual(["frame"])
})

test("of the clusters that it replaces, only the saves reach the page", () => {
  const { received, respond, boot } = openPage()
  boot()
  boot(2)
  received.length = 0
  respond(
    { type: "booted" },
    { type: "saved" },
    caughtUp,
    { type: "frame" },
    { ...caughtUp, id: 2 },
    { type: "arrived" },
  )
  expect(received).toEqual(["saved", "arrived"])
})

test("a preview never hides that the engine has failed", () => {
  const { received, respond, boot } = openPage()
  boot()
  respond({ type: "failed" })
  boot()
  expect(received).toEqual(["booted", "frame", "failed"])
})
