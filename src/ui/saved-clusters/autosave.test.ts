import { expect, test, vi } from "vitest"
import type { WorkerResponse, EngineHandle, WorkerRequest } from "../../worker/protocol/protocol.ts"
import { openCatalogue } from "../../messages/catalogue.ts"
import { epochMicros } from "../../worker/protocol/time.ts"
import { connect } from "../engine/connection.ts"
import { createCluster, openText, saved, share, startAutosave } from "./autosave.ts"
import { resumed, saveLastPosition } from "./claim.ts"
import { savedClusters } from "./state.ts"

openCatalogue()
vi.stubGlobal("requestAnimationFrame", () => 0)
vi.stubGlobal("addEventListener", () => undefined)
vi.stubGlobal("document", { addEventListener: () => undefined })
vi.stubGlobal("location", { hash: "" })

const listeners: ((response: WorkerResponse) => void)[] = []
const requests: WorkerRequest[] = []
const respond = (response: WorkerResponse): void => listeners.forEach((listener) => listener(response))
const engine: EngineHandle = {
  send: (request) => void requests.push(request),
  requestFrame: () => undefined,
  listen(listener) {
    listeners.push(listener)
    return () => undefined
  },
  close: () => undefined,
}
const booted: WorkerResponse = { type: "booted", seed: 1, epochMicros: 0, engine: "", kinds: [] }

test("a cluster created while another is still being restored is saved under its own ID", async () => {
  connect(engine)
  await startAutosave(engine, 1, Promise.resolve(undefined))
  respond(booted)
  openText("{}")
  respond({ ...booted, until: 60_000_000 as never })
  const { id: opening } = savedClusters.getState()
  await createCluster(2, {})
  const { id } = savedClusters.getState()
  respond(booted)
  expect(id).not.toBe(opening)
  expect(savedClusters.getState().id).toBe(id)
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
  const requestFor = async (session: object): Promise<WorkerRequest | undefined> => {
    await startAutosave(engine, 1, Promise.resolve({ id: "mine", keptAt: 0, saved: session as never }))
    return requests.findLast(({ type }) => type === "boot" || type === "open")
  }
  expect(await requestFor(saved)).toEqual({
    type: "boot",
    seed: 4,
    topology: { nodes: 2, profile: 1 },
    start: { until: 90e6, resume: true },
  })
  expect(savedClusters.getState().id).toBe("mine")
  for (const other of [
    { ...saved, branches: [{ ...branch, inputs: [{}] }] },
    { ...saved, branches: [branch, branch] },
    { ...saved, branches: undefined },
    { ...saved, now: 3600e6 },
    {},
  ]) {
    expect(await requestFor(other)).toEqual({
      type: "open",
      from: { type: "saved", saved: other, snapshotKey: "mine" },
    })
  }
})

test("a refused share request shows its reason instead of waiting forever", () => {
  share()
  expect(savedClusters.getState()).toMatchObject({ shareOpen: true, shared: undefined })
  respond({
    type: "refused",
    why: { say: "problem", about: { problem: "a part of the page could not be fetched: load the page again" } },
    shared: true,
  })
  expect(savedClusters.getState().shared?.refused).toMatch(/load the page again/)
})

test("the position at which a tab was once hidden does not take a later save back in time", async () => {
  const stored = new Map<string, string>()
  vi.stubGlobal("localStorage", {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, value: string) => void stored.set(key, value),
    removeItem: (key: string) => void stored.delete(key),
  })
  await createCluster(1, {})
  const { id } = savedClusters.getState()
  respond(booted)
  saveLastPosition(id, { branch: 1, now: 300e6 as never, playing: true, isAtEnd: false })
  const later = { epochMicros, branch: 1, now: 2400e6, branches: [{ id: 1, inputs: [], end: 2400e6 }] } as never
  expect(resumed({ id, keptAt: 0, saved: later }).now).toBe(300e6)
  const saving = saved()
  respond({ type: "saved", id: requests.findLast((request) => request.type === "save")?.id ?? 0, saved: later })
  await saving
  expect(resumed({ id, keptAt: 0, saved: later }).now).toBe(2400e6)
})

test("a tab that had not rewound resumes after its last saved action, even if its last frame was earlier", () => {
  const session = { epochMicros, branch: 1, now: 61e6, branches: [{ id: 1, inputs: [], end: 61e6 }] } as never
  saveLastPosition("live", { branch: 1, now: 60e6 as never, playing: true, isAtEnd: true })
  expect(resumed({ id: "live", keptAt: 0, saved: session }).now).toBe(61e6)
})

test("commands wait from the start of a page with a link until that link has opened", async () => {
  vi.stubGlobal("history", { replaceState: () => vi.stubGlobal("location", { hash: "" }) })
  vi.stubGlobal("location", { hash: "#orrery2.x" })
  const started = startAutosave(engine, 1, Promise.resolve(undefined))
  expect(savedClusters.getState().isOpeningLink).toBe(true)
  await started
  respond({ ...booted, until: 30e6 as never })
  expect(savedClusters.getState().isOpeningLink).toBe(true)
  respond({ type: "opened", engine: "", view: {} } as never)
  expect(savedClusters.getState().isOpeningLink).toBe(false)
})

test("a file that hangs the engine leaves the previous cluster unchanged", async () => {
  await createCluster(1, {})
  const { id } = savedClusters.getState()
  respond(booted)
  const saving = saved()
  const saveRequest = requests.findLast((request) => request.type === "save")
  respond({ type: "saved", id: saveRequest?.id ?? 0, saved: { epochMicros, now: 30e6 } as never })
  await saving
  openText("{}")
  respond({ type: "replaced" })
  await expect
    .poll(() => requests.at(-1))
    .toMatchObject({ type: "open", from: { type: "saved", saved: { now: 30e6 } } })
  expect(savedClusters.getState().id).toBe(id)
  respond({ ...booted, until: 30e6 as never })
  respond({ type: "opened", engine: "", view: {} } as never)
})

test("after a hang, the cluster resumes from its last save; if the replay hangs too, a new cluster starts", async () => {
  await createCluster(1, {})
  const { id } = savedClusters.getState()
  respond(booted)
  const saving = saved()
  const saveRequest = requests.findLast((request) => request.type === "save")
  respond({ type: "saved", id: saveRequest?.id ?? 0, saved: { epochMicros, now: 60e6 } as never })
  await saving
  respond({ type: "replaced" })
  await expect
    .poll(() => requests.at(-1))
    .toMatchObject({ type: "open", from: { type: "saved", saved: { now: 60e6 } } })
  expect(savedClusters.getState()).toMatchObject({ id, notice: { say: "stoodStill" } })
  respond({ ...booted, until: 60e6 as never })
  respond({ type: "replaced" })
  await expect.poll(() => requests.findLast(({ type }) => type === "boot" || type === "open")?.type).toBe("boot")
  expect(savedClusters.getState().id).not.toBe(id)
})
