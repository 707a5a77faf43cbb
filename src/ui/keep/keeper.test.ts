import { expect, test, vi } from "vitest"
import type { Answer, EngineHandle, Order } from "../../protocol/protocol.ts"
import { openCatalogue } from "../../messages/catalogue.ts"
import { epochMicros } from "../../protocol/time.ts"
import { connect } from "../engine/connection.ts"
import { begin, openText, saved, share, startKeeping } from "./keeper.ts"
import { keeping } from "./keeping.ts"

openCatalogue()
vi.stubGlobal("requestAnimationFrame", () => 0)
vi.stubGlobal("addEventListener", () => undefined)
vi.stubGlobal("document", { addEventListener: () => undefined })
vi.stubGlobal("location", { hash: "" })

const listeners: ((answer: Answer) => void)[] = []
const orders: Order[] = []
const tell = (answer: Answer): void => listeners.forEach((listener) => listener(answer))
const engine: EngineHandle = {
  order: (order) => void orders.push(order),
  ask: () => undefined,
  listen(listener) {
    listeners.push(listener)
    return () => undefined
  },
  close: () => undefined,
}
const booted: Answer = { type: "booted", seed: 1, epochMicros: 0, engine: "", kinds: [] }

test("a cluster created while another is still being restored is saved under its own ID", async () => {
  connect(engine)
  await startKeeping(engine, 1, Promise.resolve(undefined))
  tell(booted)
  openText("{}")
  tell({ ...booted, until: 60_000_000 as never })
  const { id: opening } = keeping.getState()
  await begin(2, {})
  const { id } = keeping.getState()
  tell(booted)
  expect(id).not.toBe(opening)
  expect(keeping.getState().id).toBe(id)
})

test("an untouched cluster is booted again and run to its saved time; any other is opened with validation", async () => {
  const branch = { id: 1, name: "main", forkedAt: 0, shared: 0, inputs: [], end: 90e6 }
  const saved = {
    version: 1,
    engine: "e",
    seed: 4,
    epochMicros,
    topology: { nodes: 2 },
    branch: 1,
    now: 90e6,
    branches: [branch],
  }
  const ordered = async (what: object): Promise<Order | undefined> => {
    await startKeeping(engine, 1, Promise.resolve({ id: "mine", keptAt: 0, saved: what as never }))
    return orders.findLast(({ type }) => type === "boot" || type === "open")
  }
  expect(await ordered(saved)).toEqual({
    type: "boot",
    seed: 4,
    topology: { nodes: 2, profile: 1 },
    start: { until: 90e6, resume: true },
  })
  expect(keeping.getState().id).toBe("mine")
  for (const other of [
    { ...saved, branches: [{ ...branch, inputs: [{}] }] },
    { ...saved, branches: [branch, branch] },
    { ...saved, branches: undefined },
    { ...saved, now: 3600e6 },
    {},
  ]) {
    expect(await ordered(other)).toEqual({ type: "open", from: { type: "saved", saved: other } })
  }
})

test("a refused share request shows its reason instead of waiting forever", () => {
  share()
  expect(keeping.getState()).toMatchObject({ shareOpen: true, shared: undefined })
  tell({
    type: "refused",
    why: { say: "problem", about: { problem: "a part of the page could not be fetched: load the page again" } },
    shared: true,
  })
  expect(keeping.getState().shared?.refused).toMatch(/load the page again/)
})

test("a file that hangs the engine leaves the previous cluster unchanged", async () => {
  await begin(1, {})
  const { id } = keeping.getState()
  tell(booted)
  const keeps = saved()
  const asked = orders.findLast((order) => order.type === "save")
  tell({ type: "saved", id: asked?.id ?? 0, saved: { epochMicros, now: 30e6 } as never })
  await keeps
  openText("{}")
  tell({ type: "replaced" })
  await expect.poll(() => orders.at(-1)).toMatchObject({ type: "open", from: { type: "saved", saved: { now: 30e6 } } })
  expect(keeping.getState().id).toBe(id)
  tell({ ...booted, until: 30e6 as never })
  tell({ type: "opened", engine: "", view: {} } as never)
})

test("after a hang, the cluster resumes from its last save; if the replay hangs too, a new cluster starts", async () => {
  await begin(1, {})
  const { id } = keeping.getState()
  tell(booted)
  const keeps = saved()
  const asked = orders.findLast((order) => order.type === "save")
  tell({ type: "saved", id: asked?.id ?? 0, saved: { epochMicros, now: 60e6 } as never })
  await keeps
  tell({ type: "replaced" })
  await expect.poll(() => orders.at(-1)).toMatchObject({ type: "open", from: { type: "saved", saved: { now: 60e6 } } })
  expect(keeping.getState()).toMatchObject({ id, notice: { say: "stoodStill" } })
  tell({ ...booted, until: 60e6 as never })
  tell({ type: "replaced" })
  await expect.poll(() => orders.findLast(({ type }) => type === "boot" || type === "open")?.type).toBe("boot")
  expect(keeping.getState().id).not.toBe(id)
})
