import { afterAll, expect, test, vi } from "vitest"

type MessageHandler = (event: { readonly data: object }) => void

const responses: { readonly type: string }[] = []
const ignoreMessage: MessageHandler = () => undefined
const page = {
  postMessage: (response: { readonly type: string }) => void responses.push(response),
  onmessage: ignoreMessage,
}
const pings = (): number => responses.filter(({ type }) => type === "ping").length

/** A fake for the second worker, which simulates the nodes of a large cluster. It acts as if it were still loading. */
class FakeNodesWorker {
  static last: FakeNodesWorker | undefined
  onmessage = ignoreMessage
  postMessage = (): void => undefined
  constructor() {
    FakeNodesWorker.last = this
  }
}

vi.stubGlobal("self", page)
vi.stubGlobal("Worker", FakeNodesWorker)
vi.stubGlobal("location", { href: "", protocol: "https:" })
afterAll(() => void vi.unstubAllGlobals())

test("the engine answers pings itself until its second worker has loaded, and then only relays that worker's replies @medium", async () => {
  await import("./engine.worker.ts")
  const ping = (): void => page.onmessage({ data: { type: "ping" } })
  page.onmessage({ data: { type: "boot", id: 0, seed: 1, topology: {}, workers: 2 } })
  await expect.poll(() => FakeNodesWorker.last).toBeDefined()
  ping()
  expect(pings()).toBe(1)
  FakeNodesWorker.last?.onmessage({ data: { type: "ping" } })
  ping()
  expect(pings()).toBe(2)
})
