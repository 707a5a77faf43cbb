import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { FakeBrowser } from "../fixtures/fake-browser.ts"
import { isInOtherTab, lockCluster, rememberCluster } from "./tab-lock.ts"

let browser: FakeBrowser
beforeEach(() => {
  vi.useFakeTimers()
  browser = new FakeBrowser()
})
afterEach(() => void vi.useRealTimers())

test("a tab holds a lock until its last holder releases it, and can take it again at once", async () => {
  const [first, second] = [lockCluster("a"), lockCluster("a")]
  first.release()
  await vi.runAllTimersAsync()
  expect([...browser.locks]).toEqual(["orrery/a"])
  second.release()
  expect(await isInOtherTab("a")).toBe(false)
  await vi.runAllTimersAsync()
  expect([...browser.locks]).toEqual([])
})

test.each([
  ["own", 1_000, false],
  ["own", 2_000, true],
  ["other", 1, true],
])("after a reload, the %s cluster that stays locked for %d ms is in another tab: %s", async (id, millis, expected) => {
  rememberCluster("own")
  browser.locks.add(`orrery/${id}`)
  setTimeout(() => browser.locks.clear(), millis)
  const [isTaken] = await Promise.all([isInOtherTab(id), vi.runAllTimersAsync()])
  expect(isTaken).toBe(expected)
})

test("a browser that denies locks can still open clusters", async () => {
  vi.spyOn(navigator.locks, "request").mockRejectedValueOnce(new DOMException("", "SecurityError"))
  expect(await isInOtherTab("a")).toBe(false)
})
