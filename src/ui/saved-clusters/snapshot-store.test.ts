import { beforeEach, expect, test, vi } from "vitest"
import type { Saved } from "../../worker/protocol/time.ts"
import { ClusterStore } from "./cluster-store.ts"
import { findSnapshot, storeSnapshot } from "./snapshot-store.ts"

/** The entries of all databases by "database/key". They share one quota. */
const disk = vi.hoisted(() => ({ entries: new Map<string, unknown>(), entriesMax: Infinity }))

vi.mock("idb-keyval", () => {
  const { entries } = disk
  const keysOf = (database: string): string[] => [...entries.keys()].filter((key) => key.startsWith(`${database}/`))
  return {
    createStore: (database: string) => database,
    keys: async () => [],
    get: async (key: string, database: string) => entries.get(`${database}/${key}`),
    del: async (key: string, database: string) => entries.delete(`${database}/${key}`),
    delMany: async (keys: string[], database: string) => keys.map((key) => entries.delete(`${database}/${key}`)),
    clear: async (database: string) => keysOf(database).map((key) => entries.delete(key)),
    set: async (key: string, value: unknown, database: string) => {
      if (entries.size >= disk.entriesMax) throw new DOMException("full", "QuotaExceededError")
      entries.set(`${database}/${key}`, value)
    },
  }
})

beforeEach(() => {
  disk.entries.clear()
  disk.entriesMax = Infinity
})

const bytes = new Uint8Array([1])

test("a full disk costs the snapshots, and the cluster is saved", async () => {
  await storeSnapshot("old", bytes)
  disk.entriesMax = disk.entries.size
  await storeSnapshot("new", bytes)
  const store = new ClusterStore()
  await store.put({ id: "new", saved: {} as Saved, keptAt: 1 })
  expect([[...disk.entries.keys()], store.isFull, store.isPersistent]).toEqual([["orrery/new"], false, true])
})

test("keeps the snapshots of the ten most recent clusters that still exist", async () => {
  const ids = Array.from({ length: 11 }, (_, i) => String(i))
  for (const id of ids) await storeSnapshot(id, bytes)
  await new ClusterStore().remove("5")
  const found = await Promise.all(ids.map(findSnapshot))
  expect(ids.filter((_, i) => !found[i])).toEqual(["0", "5"])
})
