import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { openEngine, type Ping } from "./handle.ts"
import type { WorkerResponse, EngineHandle, WorkerRequest } from "../protocol/protocol.ts"

/** A fake worker that answers pings while it is alive. */
class FakeWorker {
  readonly requests: (WorkerRequest | Ping)[] = []
  onmessage: (event: { readonly data: unknown }) => void = () => undefined
  isAlive: boolean
  ended = false

  constructor(isAlive: boolean) {
    this.isAlive = isAlive
  }

  postMessage(request: WorkerRequest | Ping): void {
    this.requests.push(request)
    if (request.type === "ping" && this.isAlive) queueMicrotask(() => this.onmessage({ data: request }))
  }

  terminate(): void {
    this.ended = true
  }
}

let workers: FakeWorker[]
let received: WorkerResponse["type"][]

function open(isAlive: boolean): EngineHandle {
  const engine = openEngine(() => {
    const worker = new FakeWorker(isAlive)
    workers.push(worker)
    return worker as unknown as Worker
  })
  engine.listen(({ type }) => received.push(type))
  return engine
}

beforeEach(() => {
  vi.useFakeTimers()
  workers = []
  received = []
})
afterEach(() => vi.useRealTimers())

test("replaces an engine that stops answering pings, and requests frames from the new one", async () => {
  const engine = open(true)
  await vi.advanceTimersByTimeAsync(60_000)
  expect(received).toEqual([])
  engine.requestFrame([])
  const [first] = workers as [FakeWorker]
  first.isAlive = false
  await vi.advanceTimersByTimeAsync(10_000)
  expect(received).toEqual([])
  await vi.advanceTimersByTimeAsync(10_000)
  expect(received).toEqual(["replaced"])
  expect(first.ended).toBe(true)
  engine.requestFrame(["nodes/node-1"])
  expect(workers[1]?.requests.filter(({ type }) => type !== "ping")).toEqual([
    { type: "frame", watch: ["nodes/node-1"] },
  ])
  await vi.advanceTimersByTimeAsync(60_000)
  expect(workers).toHaveLength(2)
})

test.each([{ type: "ping" }, { type: "changed" }])("keeps a slow engine that only sends %j unasked", async (data) => {
  open(false)
  for (let sent = 0; sent < 20; sent++) {
    workers[0]?.onmessage({ data })
    await vi.advanceTimersByTimeAsync(14_000)
  }
  expect(workers).toHaveLength(1)
})

test("gives each new engine twice as long as the one before it", async () => {
  open(true)
  for (const [index, seconds] of [15, 30, 60].entries()) {
    await vi.advanceTimersByTimeAsync(1_000)
    workers[index]!.isAlive = false
    await vi.advanceTimersByTimeAsync(seconds * 1_000)
    expect(workers).toHaveLength(index + 1)
    await vi.advanceTimersByTimeAsync(1_000)
    expect(workers).toHaveLength(index + 2)
  }
})

test("returns to the first limit after half an hour without a hang", async () => {
  open(true)
  for (const [index, seconds] of [1, 1_900].entries()) {
    await vi.advanceTimersByTimeAsync(seconds * 1_000)
    workers[index]!.isAlive = false
    await vi.advanceTimersByTimeAsync(16_000)
    expect(workers).toHaveLength(index + 2)
  }
})

test("does not time out an engine that is still loading", async () => {
  open(false)
  await vi.advanceTimersByTimeAsync(600_000)
  expect(workers).toHaveLength(1)
})

test("keeps an engine that a download blocks, and monitors it again afterwards", async () => {
  open(false)
  const [worker] = workers as [FakeWorker]
  worker.onmessage({ data: { type: "ping", blocked: true } satisfies Ping })
  await vi.advanceTimersByTimeAsync(60_000)
  expect(received).toEqual([])
  worker.onmessage({ data: { type: "ping" } satisfies Ping })
  await vi.advanceTimersByTimeAsync(20_000)
  expect(received).toEqual(["replaced"])
})
