import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { openEngine, type Ping } from "./handle.ts"
import type { Answer, EngineHandle, Order } from "../../protocol/protocol.ts"

/** A fake worker that answers pings while it is alive. */
class StandIn {
  readonly orders: (Order | Ping)[] = []
  onmessage: (event: { readonly data: unknown }) => void = () => undefined
  lives: boolean
  ended = false

  constructor(lives: boolean) {
    this.lives = lives
  }

  postMessage(order: Order | Ping): void {
    this.orders.push(order)
    if (order.type === "ping" && this.lives) queueMicrotask(() => this.onmessage({ data: order }))
  }

  terminate(): void {
    this.ended = true
  }
}

let workers: StandIn[]
let told: Answer["type"][]

function open(lives: boolean): EngineHandle {
  const engine = openEngine(() => {
    const worker = new StandIn(lives)
    workers.push(worker)
    return worker as unknown as Worker
  })
  engine.listen(({ type }) => told.push(type))
  return engine
}

beforeEach(() => {
  vi.useFakeTimers()
  workers = []
  told = []
})
afterEach(() => vi.useRealTimers())

test("replaces an engine that stops answering pings, and requests frames from the new one", async () => {
  const engine = open(true)
  await vi.advanceTimersByTimeAsync(60_000)
  expect(told).toEqual([])
  engine.ask([])
  const [first] = workers as [StandIn]
  first.lives = false
  await vi.advanceTimersByTimeAsync(10_000)
  expect(told).toEqual([])
  await vi.advanceTimersByTimeAsync(10_000)
  expect(told).toEqual(["replaced"])
  expect(first.ended).toBe(true)
  engine.ask(["nodes/node-1"])
  expect(workers[1]?.orders.filter(({ type }) => type !== "ping")).toEqual([{ type: "frame", watch: ["nodes/node-1"] }])
  await vi.advanceTimersByTimeAsync(60_000)
  expect(workers).toHaveLength(2)
})

test("does not time out an engine that is still loading", async () => {
  open(false)
  await vi.advanceTimersByTimeAsync(600_000)
  expect(workers).toHaveLength(1)
})

test("keeps an engine that a download blocks, and monitors it again afterwards", async () => {
  open(false)
  const [worker] = workers as [StandIn]
  worker.onmessage({ data: { type: "ping", blocked: true } satisfies Ping })
  await vi.advanceTimersByTimeAsync(60_000)
  expect(told).toEqual([])
  worker.onmessage({ data: { type: "ping" } satisfies Ping })
  await vi.advanceTimersByTimeAsync(20_000)
  expect(told).toEqual(["replaced"])
})
