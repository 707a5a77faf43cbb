import { expect, test, vi } from "vitest"

test("the end of an attempt is saved again if another tab overwrites it", async () => {
  const items = new Map<string, string>()
  const events = new EventTarget()
  vi.stubGlobal("localStorage", { getItem: (key: string) => items.get(key) ?? null, setItem: items.set.bind(items) })
  vi.stubGlobal("addEventListener", events.addEventListener.bind(events))
  const { addRuns } = await import("./run-log.ts")
  const unfinished = { assignment: "drill", scenario: "drill", draw: "1/zoe", startedAt: 1, number: 1 }
  addRuns([{ ...unfinished, endedAt: 2 }])
  items.set("orrery.runs", JSON.stringify([{ ...unfinished, hints: { 0: 1 } }]))
  events.dispatchEvent(Object.assign(new Event("storage"), { key: "orrery.runs" }))
  expect(JSON.parse(items.get("orrery.runs")!)).toEqual([{ ...unfinished, endedAt: 2, hints: { 0: 1 } }])
})
