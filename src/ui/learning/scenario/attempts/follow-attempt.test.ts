import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { createStore } from "zustand/vanilla"
import type { RunRecord } from "../../../../worker/protocol/class-sheet.ts"

vi.mock("../../../cluster/engine/connection.ts", () => ({ onResponse: vi.fn() }))
vi.mock("../../course/offer-backup.ts", () => ({ offerBackup: vi.fn() }))

const key = "orrery.runs"
const started: RunRecord = { assignment: "drill", scenario: "drill", draw: "1/zoe", startedAt: 1, number: 1 }
const items = new Map<string, string>()
let writes = 0

const storedRun = (): RunRecord => JSON.parse(items.get(key)!)[0]

beforeEach(() => {
  items.set(key, JSON.stringify([started]))
  writes = 0
  vi.stubGlobal("localStorage", {
    getItem: (name: string) => items.get(name) ?? null,
    setItem(name: string, value: string): void {
      if (name === key) writes++
      items.set(name, value)
    },
  })
})
afterEach(() => void vi.unstubAllGlobals())

interface Tab {
  /** Shows the run after this many inputs, with these points. */
  show(inputCount: number, points: number, fields?: object): void
  /** Delivers the event for another tab's write. */
  notify(): void
}

async function openTab(): Promise<Tab> {
  const events = new EventTarget()
  vi.stubGlobal("addEventListener", events.addEventListener.bind(events))
  vi.resetModules()
  const world = createStore<object>(() => ({ branch: 1 }))
  vi.doMock("../../../cluster/engine/world.ts", () => ({ world, inHistory: () => false }))
  vi.doMock("../../course/library.ts", () => ({
    library: createStore(() => ({})),
    assignmentsIn: () => [{ id: "drill", kind: "drill" }],
  }))
  const { currentCluster } = await import("../../../cluster/saving/current-cluster.ts")
  currentCluster.setState({ id: "copy" })
  const { followAttempts } = await import("./follow-attempt.ts")
  followAttempts()
  return {
    show(count, points, fields) {
      const attempt = { startedAt: 1, inputs: { count, hash: `${count}/${points}` } }
      const playing = { status: "playing", curtain: "down", hints: [], steps: [], pointsMax: 4 }
      world.setState({ scenarioRun: { ...playing, attempt, points, ...fields } })
    },
    notify: () => void events.dispatchEvent(Object.assign(new Event("storage"), { key })),
  }
}

const passed = { status: "passed", endedAt: 90 }

test.each([2, 3, 4])("tabs with copies of one run, after 3 and %i inputs, do not write in a loop", async (count) => {
  const [first, second] = [await openTab(), await openTab()]
  first.show(3, 2)
  second.show(count, 0)
  for (const tab of [first, second, first, second]) tab.notify()
  expect(writes).toBe(2)
})

test.each([
  ["continues", {}],
  ["ends", { status: "failed", endedAt: 95 }],
])("an attempt keeps its result if a copy %s before its tab is told of the end", async (_, fields) => {
  const [first, second] = [await openTab(), await openTab()]
  first.show(3, 4, passed)
  const ended = storedRun()
  second.show(5, 0, { ...fields, hints: [{ hint: 0, cost: 1, text: "Look" }] })
  for (const tab of [first, second]) tab.notify()
  expect(storedRun()).toEqual({ ...ended, hints: { 0: 1 } })
})

test("that the answer was seen is saved again if another tab overwrites it", async () => {
  const tab = await openTab()
  tab.show(3, 4, passed)
  const beforeDebrief = items.get(key)!
  tab.show(3, 4, { ...passed, curtain: "over" })
  items.set(key, beforeDebrief)
  tab.notify()
  expect(storedRun().answerSeenAt).toBeDefined()
})
