import { beforeEach, expect, test, vi } from "vitest"
import type { Saved } from "../../../worker/protocol/time.ts"
import { fakeDatabases } from "../fixtures/fake-databases.ts"
import { ClusterStore } from "./cluster-store.ts"
import { findSnapshot, storeSnapshot } from "./snapshot-store.ts"

vi.mock("../../platform/key-value.ts", async () => (await import("../fixtures/fake-databases.ts")).fakeDatabases.module)

beforeEach(() => fakeDatabases.reset())

const bytes = new Uint8Array([1])

test("a full disk costs the snapshots, and the cluster is saved", async () => {
  await storeSnapshot("old", bytes)
  fakeDatabases.entriesMax = 2
  await storeSnapshot("new", bytes)
  const store = new ClusterStore()
  await store.put({ id: "new", saved: {} as Saved, keptAt: 1 })
  expect([await findSnapshot("old"), await findSnapshot("new")]).toEqual([undefined, undefined])
  expect([store.unwritten(), store.isFull, store.isPersistent]).toEqual([[], false, true])
})

test("keeps the snapshots of the ten most recent clusters that still exist", async () => {
  const ids = Array.from({ length: 11 }, (_, i) => String(i))
  for (const id of ids) await storeSnapshot(id, bytes)
  await new ClusterStore().remove("5")
  const found = await Promise.all(ids.map(findSnapshot))
  expect(ids.filter((_, i) => !found[i])).toEqual(["0", "5"])
})
