import { expect, test, vi } from "vitest"
import { mergeProgress, noProgress, readProgress } from "../../../teaching/lessons/progress.ts"

const stored = new Map<string, string>()
let onStorage: (event: { readonly key: string }) => void = () => undefined
const methods = {
  getItem: (key: string) => stored.get(key) ?? null,
  setItem: (key: string, value: string) => void stored.set(key, value),
  removeItem: (key: string) => void stored.delete(key),
}
vi.stubGlobal(
  "localStorage",
  new Proxy(methods, {
    ownKeys: () => [...stored.keys()],
    getOwnPropertyDescriptor: () => ({ enumerable: true, configurable: true }),
  }),
)
vi.stubGlobal("addEventListener", (_: "storage", listener: typeof onStorage) => void (onStorage = listener))
const { setLessonRecord, unreadableProgress, notStarted } = await import("./progress.ts")

const key = "orrery.progress.v2"

function store(name: string, text: string): void {
  stored.clear()
  stored.set(name, text)
  onStorage({ key })
}

test("progress made in another tab is kept", () => {
  store(key, JSON.stringify({ ...noProgress, journeys: { there: { ...notStarted, doneAt: 1 } } }))
  setLessonRecord("here", { attempts: 1 })
  expect(JSON.parse(stored.get(key) ?? "")).toMatchObject({ journeys: { there: { doneAt: 1 }, here: { attempts: 1 } } })
})

test("unreadable progress is backed up before anything replaces it", () => {
  store(key, '{"version":2,"jour')
  setLessonRecord("here", { attempts: 1 })
  setLessonRecord("here", { attempts: 2 })
  expect(unreadableProgress()).toEqual(['{"version":2,"jour'])
})

test("an import keeps the furthest place, the best result and the latest recap", () => {
  const recap = { lesson: "both", prediction: "who", remembered: 0, dueAt: 9 }
  const passed = { passed: true, points: 4, pointsMax: 10, endedAt: 1 }
  const further = { ...notStarted, cluster: "there", walk: { ...notStarted.walk, past: { 1: "done" as const } } }
  const merged = mergeProgress(
    {
      version: 2,
      journeys: { here: notStarted, both: { ...notStarted, doneAt: 5 } },
      recaps: [{ ...recap, askedAt: 1 }],
      scenarios: { a: passed, b: passed },
    },
    {
      version: 2,
      journeys: { there: notStarted, both: further },
      recaps: [{ ...recap, askedAt: 2 }],
      scenarios: { a: { ...passed, passed: false, points: 5 }, b: { ...passed, points: 9 } },
    },
  )
  expect(merged).toMatchObject({
    journeys: { here: notStarted, there: notStarted, both: { cluster: "there", doneAt: 5 } },
    recaps: [{ askedAt: 2 }],
    scenarios: { a: passed, b: { points: 9 } },
  })
})

test.each(["", "[]", '{"version":2}'])("%j is not a progress file", (text) => {
  expect(readProgress(text)).toHaveProperty("error")
})

test.each([{}, { here: { ...notStarted, cluster: "open" } }])(
  "the open lesson survives a simultaneous write by another tab (%#)",
  async (stale) => {
    const { currentCluster } = await import("../../cluster/saving/current-cluster.ts")
    currentCluster.setState({ id: "open" })
    setLessonRecord("here", { cluster: "open", walk: { ...notStarted.walk, open: 3 } })
    store(key, JSON.stringify({ ...noProgress, journeys: { ...stale, there: notStarted } }))
    expect(JSON.parse(stored.get(key) ?? "")).toMatchObject({
      journeys: { there: notStarted, here: { walk: { open: 3 } } },
    })
  },
)

test("a start takes back the fields that an earlier release dropped from a lesson", async () => {
  stored.clear()
  const withLesson = (record: object) => JSON.stringify({ ...noProgress, journeys: { pods: record } })
  stored.set(key, withLesson(notStarted))
  stored.set("orrery.progress.backup/0", withLesson({ ...notStarted, openedAt: 5 }))
  vi.resetModules()
  await import("./progress.ts")
  expect(JSON.parse(stored.get(key) ?? "").journeys.pods.openedAt).toBe(5)
})

test("a start takes back the progress that another release could not read", async () => {
  stored.clear()
  stored.set(key, JSON.stringify({ ...noProgress, journeys: { later: notStarted } }))
  stored.set("orrery.progress.backup/0", "{")
  stored.set("orrery.progress.backup/1", JSON.stringify({ ...noProgress, journeys: { dropped: notStarted } }))
  vi.resetModules()
  await import("./progress.ts")
  expect(Object.keys(JSON.parse(stored.get(key) ?? "").journeys)).toEqual(["later", "dropped"])
  expect([...stored.keys()].filter((name) => name.includes("backup"))).toEqual(["orrery.progress.backup/0"])
})
