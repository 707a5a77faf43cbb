import { beforeEach, expect, test, vi } from "vitest"
import { micros, minutes } from "../../core/base/time.ts"
import { latestProfile } from "../../worker/protocol/time.ts"
import { FakeBrowser, savedCluster, withInputs } from "../fixtures/fake-browser.ts"
import { claimCluster, clusterStore, isUntouchedSave, readLastPosition, resumed, saveLastPosition } from "./claim.ts"
import { lockCluster, previousClusterId } from "./tab-lock.ts"

vi.mock("idb-keyval", async () => (await import("../fixtures/fake-databases.ts")).fakeDatabases.module)

let browser: FakeBrowser
beforeEach(async () => {
  browser = new FakeBrowser()
  await clusterStore.put(savedCluster("old", 1))
  await clusterStore.put(savedCluster("new", 2))
})

test.each([
  ["", [], "new"],
  ["old", [], "old"],
  ["deleted", ["new"], "old"],
  ["", ["new", "old"], undefined],
])("a tab that had %j, while other tabs have %j, continues %s", async (previous, taken, id) => {
  if (previous) sessionStorage.setItem("orrery.cluster", previous)
  for (const each of taken) browser.locks.add(`orrery/${each}`)
  expect([(await claimCluster())?.id, previousClusterId()]).toEqual([id, id])
})

test("a duplicated tab continues a copy, from the original's position", async () => {
  sessionStorage.setItem("orrery.cluster", "old")
  browser.locks.add("orrery/old")
  saveLastPosition("old", { branch: 1, now: micros(150), playing: true, isAtEnd: true })
  const copy = await claimCluster()
  expect(copy?.saved.now).toBe(150)
  expect([...browser.locks]).toEqual(["orrery/old", `orrery/${copy?.id}`])
})

test("a save that the last page could not write is continued", async () => {
  localStorage.setItem("orrery.unwritten/old", JSON.stringify(savedCluster("old", 3)))
  expect(await claimCluster()).toMatchObject({ id: "old", keptAt: 3 })
})

test("a tab gives up its lock only for another", async () => {
  browser.locks.add("orrery/taken")
  for (const id of ["a", "b", "taken"]) await lockCluster(id)
  expect([...browser.locks]).toEqual(["orrery/taken", "orrery/b"])
})

test.each([
  ["TimeoutError", "new tab"],
  ["AbortError", "new tab"],
  ["SecurityError", "same tab"],
])("a reloaded tab waits for its lock, and after a %s counts as the %s", async (name, outcome) => {
  sessionStorage.setItem("orrery.cluster", "old")
  const request = vi.spyOn(navigator.locks, "request").mockRejectedValueOnce(new DOMException("", name))
  expect((await claimCluster())?.id === "old").toBe(outcome === "same tab")
  expect(request.mock.calls[0]?.[1]).toHaveProperty("signal")
})

const checks = { hash: "h", outcomes: { commands: ["ls"], state: { pods: 1 } } }
const endingAt = (...ends: readonly number[]) => ({ branches: ends.map((end, i) => ({ id: i + 1, end, inputs: [] })) })

test.each([
  [1, 100, false, checks],
  [1, 50, true, checks],
  [9, 50, false, checks],
  [1, 50, false, { now: 50 }],
  [1, 150, true, { now: 150, ...endingAt(150, 50), outcomes: { commands: ["ls"], state: {} } }],
  [2, 50, true, { branch: 2, now: 50 }],
  [2, 100, true, { branch: 2, ...endingAt(100, 100) }],
  [2, 150, true, { branch: 2, now: 150, ...endingAt(100, 150) }],
])(
  "a save at 100 whose tab closed on branch %d at %d (its end: %s) resumes with %j",
  (branch, now, isAtEnd, fields) => {
    saveLastPosition("a", { branch, now: micros(now), playing: true, isAtEnd })
    expect(resumed(savedCluster("a", 1, { ...endingAt(100, 50), ...checks }))).toEqual(
      savedCluster("a", 1, { ...endingAt(100, 50), ...fields }).saved,
    )
  },
)

test.each(["{", '{"now": 1, "playing": true}', '{"branch": 1, "playing": true}', '{"branch": 1, "now": 1}'])(
  "the position %s is ignored",
  (text) => {
    localStorage.setItem("orrery.left/a", text)
    expect(readLastPosition("a")).toBeUndefined()
  },
)

test.each([
  [{ now: minutes(10) - 1, topology: { profile: latestProfile } }, true],
  [{ now: minutes(10) }, false],
  [{ topology: { profile: latestProfile + 1 } }, false],
  [{ topology: null }, false],
  [{ version: 99 }, false],
  [{ epochMicros: 0 }, false],
  [{ moments: [{}] }, false],
])("a save without inputs and with %j can simply be booted: %s", (fields, expected) => {
  expect(isUntouchedSave(savedCluster("a", 1, { ...withInputs(), ...fields }).saved)).toBe(expected)
})
