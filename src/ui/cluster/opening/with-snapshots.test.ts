import { expect, test, vi } from "vitest"
import { savedCluster } from "../fixtures/fake-browser.ts"
import { FakeEngine } from "../fixtures/fake-engine.ts"
import { withSnapshots } from "./with-snapshots.ts"

vi.mock("../../platform/key-value.ts", async () => (await import("../fixtures/fake-databases.ts")).fakeDatabases.module)
vi.mock("../../platform/site-data.ts", () => ({ loadSiteData: () => new Promise(() => undefined) }))
vi.useFakeTimers()

test("a saved cluster opens with the snapshot that the engine wrote for it", async () => {
  const engine = new FakeEngine()
  const handle = withSnapshots(engine.handle)
  const snapshot = new Uint8Array([1])
  engine.respond({ type: "snapshot", key: "a", snapshot })
  await vi.runAllTimersAsync()
  for (const snapshotKey of ["a", "b"])
    handle.send({ type: "open", id: 0, from: { type: "saved", saved: savedCluster("").saved, snapshotKey } })
  await vi.runAllTimersAsync()
  expect(engine.requests).toMatchObject([{ snapshot }, { snapshot: undefined }])
})

test("an incident starts from the opening that the engine wrote for it on an earlier visit", async () => {
  const boot = (seed: number) =>
    ({ type: "boot", id: 0, seed: 1, topology: {}, scenario: { type: "play/start", script: {}, seed } }) as const
  const [earlier, later] = [new FakeEngine(), new FakeEngine()]
  const snapshot = new Uint8Array([2])
  withSnapshots(earlier.handle).send(boot(1))
  await vi.runAllTimersAsync()
  const key = earlier.requests.find((request) => request.type === "boot")?.openingSnapshotKey ?? ""
  earlier.respond({ type: "snapshot", key, snapshot })
  await vi.runAllTimersAsync()
  const handle = withSnapshots(later.handle)
  for (const seed of [1, 2]) handle.send(boot(seed))
  await vi.runAllTimersAsync()
  expect(later.requests).toMatchObject([{ snapshot }, { snapshot: undefined }])
})

test("requests that need the cluster wait for its snapshot in order, for up to 3 seconds", async () => {
  const engine = new FakeEngine()
  const handle = withSnapshots(engine.handle)
  for (const type of ["boot", "step", "lesson/read", "scenario/read"]) handle.send({ type } as never)
  await vi.advanceTimersByTimeAsync(2_999)
  expect(engine.requests).toHaveLength(2)
  await vi.advanceTimersByTimeAsync(1)
  handle.send({ type: "fork" })
  expect(engine.requests.map(({ type }) => type)).toEqual(["lesson/read", "scenario/read", "boot", "step", "fork"])
})

test("the time for a snapshot starts when the engine has been downloaded", async () => {
  const engine = new FakeEngine()
  const handle = withSnapshots(engine.handle, new Promise((resolve) => setTimeout(resolve, 10_000)))
  handle.send({ type: "boot", id: 0, seed: 1, topology: {} })
  await vi.advanceTimersByTimeAsync(12_999)
  expect(engine.requests).toEqual([])
  await vi.advanceTimersByTimeAsync(1)
  expect(engine.requests).toHaveLength(1)
})
