import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { endAt, markAt, podAt, statusAt, storedKernel } from "../../dev/testing/stored-history.ts"
import { journalOf } from "../cluster/journal/journal.ts"
import type { ScenarioRunView } from "../scenarios/view.ts"
import { commandAction } from "./actions.ts"
import { historyOfRun, readHistory } from "./read-history.ts"

test.each([
  [
    { from: 10, until: 50 },
    { from: 10, until: 50 },
  ],
  [
    { from: -5, until: 150 },
    { from: 0, until: 100 },
  ],
  [
    { from: 120, until: 150 },
    { from: 120, until: 120 },
  ],
])("at 100 s, a request for %j gives the window %j", (requested, window) => {
  expect(readHistory(storedKernel(100, []), requested)).toEqual({ ...window, lanes: [], actions: [], traffic: [] })
})

test("a full journal drops its oldest entries, and still knows the states that they began", () => {
  const dropped = [podAt(10, "a", "Ready"), podAt(10, "b", "Ready"), endAt(20, "pods/default/b")]
  const kernel = storedKernel(100, [
    ...dropped,
    ...Array.from({ length: 5_000 }, () => markAt(90, "pods/default/a", "restart")),
  ])
  expect(journalOf(kernel)?.entries.size).toBe(5_000)
  expect(readHistory(kernel, { from: 0, until: 50 })).toMatchObject({
    from: 20,
    keptSince: 20,
    lanes: [{ name: "a", spans: [{ state: "Ready", from: 20 }] }],
  })
  expect(readHistory(kernel, { from: 20, until: 50 })).not.toHaveProperty("keptSince")
})

test("a history has the latest 100 actions within its window, in order", () => {
  const shown = (times: number[]) => {
    const actions = times.map((at) => commandAction(at, "a"))
    return readHistory(storedKernel(300, []), { from: 10, until: 200 }, { actions })?.actions.map(({ at }) => at)
  }
  const many = Array.from({ length: 101 }, (_, i) => 10 + i)
  expect(shown([201, 200, 9, 10])).toEqual([10, 200])
  expect(shown([...many, 250])).toEqual(many.slice(1))
})

test("a run's history follows its clock, and hides the namespaces that its diagram does", () => {
  const keys = ["default/a", "shop/b", "shop/c", "kube-system/d"]
  const kernel = storedKernel(
    100,
    keys.map((key) => statusAt(0, `pods/${key}`, "Ready")),
  )
  const historyOf = (run: object) => historyOfRun(kernel, { steps: [] as readonly object[], ...run } as ScenarioRunView)
  const diagram = { exclude: ["shop"], include: ["pods/shop/c"] }
  expect(historyOf({})).toBeUndefined()
  expect(historyOf({ startedAt: seconds(20) })).toMatchObject({ from: 20, until: 100 })
  expect(historyOf({ startedAt: seconds(20), endedAt: seconds(50), diagram })).toMatchObject({
    until: 50,
    lanes: [{ name: "a" }, { name: "c" }],
  })
})
