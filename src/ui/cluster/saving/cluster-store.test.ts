import { beforeEach, describe, expect, test, vi } from "vitest"
import { FakeBrowser, savedCluster, withInputs } from "../fixtures/fake-browser.ts"
import { fakeDatabases } from "../fixtures/fake-databases.ts"
import { asSavedCluster, ClusterStore, hasBasicFields } from "./cluster-store.ts"
import { findSnapshot, storeSnapshot } from "./snapshot-store.ts"
import { keepUnwritten, recoverUnwritten } from "./unwritten.ts"

vi.mock("../../platform/key-value.ts", async () => (await import("../fixtures/fake-databases.ts")).fakeDatabases.module)

let browser: FakeBrowser
let store: ClusterStore
beforeEach(() => {
  browser = new FakeBrowser()
  store = new ClusterStore()
})

const listed = async (from = store): Promise<readonly string[]> =>
  (await from.all()).map(({ id, keptAt }) => `${id}@${keptAt}`)

/** The store of a tab that could not write this cluster. */
async function failedToWrite(...args: Parameters<typeof savedCluster>): Promise<ClusterStore> {
  const tab = new ClusterStore()
  fakeDatabases.entriesMax = 0
  expect(await tab.put(savedCluster(...args))).toBe(false)
  fakeDatabases.entriesMax = Infinity
  return tab
}

test("lists the latest save of each cluster, the most recent first", async () => {
  await Promise.all([savedCluster("a", 1), savedCluster("b", 2), savedCluster("a", 3)].map((each) => store.put(each)))
  expect(await listed(new ClusterStore())).toEqual(["a@3", "b@2"])
  expect(store.unwritten()).toEqual([])
})

test("a save that arrives during a write is not taken for written", async () => {
  await store.put(savedCluster("a", 1))
  const first = store.put(savedCluster("a", 2))
  fakeDatabases.entriesMax = 0
  await Promise.all([first, store.put(savedCluster("a", 3))])
  expect(store.unwritten()).toMatchObject([{ keptAt: 3 }])
})

test("tells full storage from blocked storage", async () => {
  const tab = await failedToWrite("a")
  expect(tab).toMatchObject({ isFull: true, isPersistent: true })
  expect(await tab.put(savedCluster("a"))).toBe(true)
  await storeSnapshot("a", new Uint8Array(1))
  fakeDatabases.isBlocked = true
  await tab.put(savedCluster("a"))
  expect(tab).toMatchObject({ isFull: false, isPersistent: false })
  expect(await findSnapshot("a")).toBeDefined()
})

test.each([
  [1, "memory"],
  [2, "memory"],
  [3, "stored"],
])("of an unwritten save at 2 and another tab's at %d, the one in %s counts", async (keptAt, engine) => {
  const tab = await failedToWrite("a", 2, { engine: "memory" })
  await store.put(savedCluster("a", keptAt, { engine: "stored" }))
  expect([await tab.find("a"), ...(await tab.all())]).toMatchObject([{ saved: { engine } }, { saved: { engine } }])
})

test.each([
  [[{}], []],
  [[{ engine: "new" }], [1]],
  [[{ version: 3 }], [1]],
  [
    [{ engine: "new", now: 2 }, {}, { engine: "new" }],
    [1, 2],
  ],
])("later pages that save %j keep the originals %j", async (saves, originals) => {
  for (const fields of [{ now: 1 }, ...saves]) await new ClusterStore().put(savedCluster("a", 1, fields))
  expect(await store.backups()).toMatchObject(originals.map((now) => ({ kind: "original", content: { now } })))
})

test("removing a cluster removes its own originals and snapshot", async () => {
  for (const engine of ["old", "new"])
    for (const id of ["a", "a-1"]) await new ClusterStore().put(savedCluster(id, 1, { engine }))
  await storeSnapshot("a", new Uint8Array(1))
  const tab = await failedToWrite("a")
  await tab.remove("a")
  expect(await listed(tab)).toEqual(["a-1@1"])
  expect(await tab.backups()).toMatchObject([{ key: "original/a-1/old" }])
  expect(await findSnapshot("a")).toBeUndefined()
})

test.each([
  { now: 0.5 },
  { epochMicros: "0" },
  { branches: {} },
  { branches: [{ inputs: [] }, {}] },
  { branches: [null] },
])("a save with %j stays in the list", async (fields) => {
  await store.put(savedCluster("a", 1, fields))
  expect(await listed()).toEqual(["a@1"])
  expect(hasBasicFields((await store.find("a"))?.saved)).toBe(false)
})

test("an entry that is not a cluster is only offered for download", async () => {
  fakeDatabases.module.createStore("orrery").set("a", { id: "a" })
  expect(await listed()).toEqual([])
  expect(await store.backups()).toEqual([{ key: "a", kind: "unreadable", content: { id: "a" } }])
})

test.each([{ id: 1 }, { keptAt: "1" }, { saved: null }, { saved: "" }])(
  "an entry with %j is not a cluster",
  (fields) => {
    expect(asSavedCluster({ ...savedCluster("a"), ...fields })).toBeUndefined()
  },
)

describe("the saves that a closing page could not write", () => {
  test("are written by the next page, unless they have no inputs or a later save exists", async () => {
    await store.put(savedCluster("continued", 5))
    await store.put(savedCluster("a", 1))
    for (const keptAt of [2, 4, 3]) keepUnwritten(await failedToWrite("a", keptAt))
    keepUnwritten(await failedToWrite("continued", 4))
    keepUnwritten(await failedToWrite("untouched", 1, withInputs()))
    await recoverUnwritten(store)
    expect(await listed()).toEqual(["continued@5", "a@4"])
    expect(browser.localStorage.keys()).toEqual([])
  })

  test("replace a save of the same millisecond", async () => {
    await store.put(savedCluster("a"))
    for (const now of [200, 300]) keepUnwritten(await failedToWrite("a", 1, { now }))
    await recoverUnwritten(store)
    expect((await store.find("a"))?.saved.now).toBe(300)
  })

  test("wait for a page that can write them", async () => {
    keepUnwritten(await failedToWrite("a"))
    fakeDatabases.entriesMax = 0
    await recoverUnwritten(store)
    expect(browser.localStorage.keys()).toEqual(["orrery.unwritten/a"])
  })
})
