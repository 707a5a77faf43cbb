import { readFileSync } from "node:fs"
import { assert, describe, expect, test, vi } from "vitest"
import { lessonScore } from "../../../../teaching/lessons/standing.ts"
import { FakeBrowser, savedCluster, withInputs } from "../../../cluster/fixtures/fake-browser.ts"
import { fakeDatabases } from "../../../cluster/fixtures/fake-databases.ts"
import type { SavedCluster } from "../../../cluster/saving/cluster-store.ts"

vi.doMock("../../../platform/key-value.ts", () => fakeDatabases.module)

const commits = {
  first: "ab32519",
  "0.1.0": "5dc9d231",
  "0.2.0": "0472ffac",
  "0.3.0": "709eb452",
  "0.4.0": "03a42e12",
  "0.5.0": "dbe7d2bd",
  "0.6.0": "2213c825",
}
type Release = keyof typeof commits

const fixture = (release: Release, name: string): string =>
  readFileSync(`e2e/compat/${commits[release]}/${name}`, "utf8")
const database = (name = "orrery"): Map<string, unknown> => fakeDatabases.module.createStore(name)

let browser: FakeBrowser

/** Starts a browser with what a release stored. */
function store(release: Release): void {
  browser = new FakeBrowser()
  const stored = JSON.parse(fixture(release, "browser-storage.json"))
  for (const [key, value] of Object.entries<string>(stored.localStorage)) localStorage.setItem(key, value)
  for (const [key, value] of Object.entries<string>(stored.sessionStorage)) sessionStorage.setItem(key, value)
  for (const { name, entries } of [stored.indexedDB].flat())
    for (const [key, value] of Array.isArray(entries) ? entries : Object.entries(entries))
      database(name).set(key, value)
}

const itemsIn = (area: Storage) => Object.fromEntries(Object.keys(area).map((key) => [key, area.getItem(key)]))
const everything = () =>
  structuredClone({ local: itemsIn(localStorage), tab: itemsIn(sessionStorage), databases: fakeDatabases.contents() })

/** Opens the site of a course, or that of the built-in one, and returns the function that migrates its storage. */
async function beginVisit(courseId?: string): Promise<() => Promise<void>> {
  browser.unloadPage()
  browser.location.pathname = `/${courseId ?? ""}`
  Object.assign(document.documentElement, { dataset: courseId === undefined ? {} : { courseId } })
  vi.resetModules()
  return (await import("./migrate-storage.ts")).migrateStorage
}

/** What the features find after the migrations, which `main.tsx` runs in the same order. */
async function visit(courseId?: string) {
  const migrate = await beginVisit(courseId)
  await migrate()
  const { progressStore, ...progress } = await import("../../../learning/course/progress.ts")
  const { clusterStore } = await import("../../../cluster/saving/cluster-list.ts")
  const { StoredText } = await import("../../../tools/editor/stored-text.ts")
  return {
    ...progress,
    ...progressStore.getState(),
    clusters: await clusterStore.all(),
    textOf: (activity: string) => new StoredText(activity, "").initial,
    sizes: (await import("../../../view-state/settings.ts")).settings.getState().sizes,
    readTerminal: (await import("../../../tools/terminal/stored-terminal.ts")).readTerminal,
  }
}

const storedProgress = () => JSON.parse(localStorage.getItem("orrery.progress.v2") ?? "")
const storeProgress = (progress: object): void => localStorage.setItem("orrery.progress.v2", JSON.stringify(progress))
const activities = (clusters: readonly SavedCluster[]) => clusters.flatMap(({ activity }) => activity ?? []).toSorted()

describe("1: the work that all courses shared", () => {
  test("is copied to each course, and stays as it was", async () => {
    store("0.1.0")
    const before = everything()
    const first = await visit("a")
    expect(first.clusters).toHaveLength(6)
    expect([...database("orrery-imports/a").keys()]).toEqual(["lesson:own-image"])
    first.setLessonRecord("new", { attempts: 1 })
    expect(Object.keys((await visit("b")).journeys)).toEqual(["desired-state", "own-image"])
    expect(Object.keys((await visit("a")).journeys)).toEqual(["desired-state", "own-image", "new"])
    expect(everything()).toMatchObject({ ...before, local: { ...before.local, "orrery.settings": expect.any(String) } })
  })

  test("does not include the built-in course's work of a later release", async () => {
    store("0.3.0")
    expect((await visit("a")).clusters).toEqual([])
  })

  test("is copied at the next visit if it did not fit, and nothing else is copied again", async () => {
    store("0.2.0")
    const setItem = browser.localStorage.setItem.bind(browser.localStorage)
    const full = vi.spyOn(browser.localStorage, "setItem").mockImplementation((key, value) => {
      if (key.endsWith("/quiz")) throw new DOMException("", "QuotaExceededError")
      setItem(key, value)
    })
    fakeDatabases.entriesMax = 0
    expect((await visit("a")).clusters).toEqual([])
    localStorage.removeItem("orrery.course/a/student")
    full.mockRestore()
    fakeDatabases.entriesMax = Infinity
    expect((await visit("a")).clusters).toHaveLength(6)
    expect(localStorage.getItem("orrery.course/a/quiz")).toBe(localStorage.getItem("orrery.quiz"))
    expect(localStorage.getItem("orrery.course/a/student")).toBeNull()
  })
})

describe("2: the progress of the first release", () => {
  test("is added once, and stays under its key", async () => {
    store("first")
    const original = localStorage.getItem("orrery.progress")
    ;(await visit()).setLessonRecord("desired-state", { attempts: 2 })
    const { journeys, recaps } = await visit()
    expect(journeys).toMatchObject({ "who-lands-where": { doneAt: 1798182265067 }, "desired-state": { attempts: 2 } })
    expect(journeys["desired-state"]?.steps).toContain("check:replaced")
    expect(recaps).toMatchObject([{ lesson: "who-lands-where" }])
    expect(localStorage.getItem("orrery.progress")).toBe(original)
  })

  test("loses only a damaged entry, whose original can be downloaded", async () => {
    store("first")
    const damaged = localStorage.getItem("orrery.progress")!.replace('"open":15', '"open":"end"')
    localStorage.setItem("orrery.progress", damaged)
    const page = await visit()
    expect(Object.keys(page.journeys)).toEqual(["desired-state"])
    expect(page.unreadableProgress()).toEqual([damaged])
  })

  test("replaces nothing that a newer release has stored", async () => {
    store("first")
    const newer = { version: 2, journeys: { "desired-state": { walk: "new" } }, recaps: [], future: 1 }
    storeProgress(newer)
    await visit()
    expect(Object.keys(storedProgress().journeys)).toEqual(["desired-state", "who-lands-where"])
    expect(storedProgress()).toMatchObject({ journeys: newer.journeys, future: 1 })
    storeProgress({ version: 3, journeys: {} })
    await visit()
    expect(storedProgress()).toEqual({ version: 3, journeys: {} })
  })
})

describe("3: the requirements that a checklist of 0.2.0 had met", () => {
  test("earn the points that grading gives them, without a date that could make them late", async () => {
    store("0.2.0")
    const { launch, start } = (await visit()).journeys
    assert(launch && start)
    expect([lessonScore(launch), lessonScore(start)]).toMatchObject([
      { points: 1, pointsMax: 3 },
      { points: 1, pointsMax: 4 },
    ])
    expect(launch.earnedAt).toBeUndefined()
  })

  test.each(["without their cluster", "before they are shown"])("earn nothing %s", async (reason) => {
    store("0.2.0")
    const progress = storedProgress()
    if (reason === "without their cluster") database().clear()
    else progress.journeys.launch.walk.open = 1
    storeProgress(progress)
    expect((await visit()).journeys).toEqual(progress.journeys)
  })
})

describe("4: a lesson of a release with one editor text", () => {
  test("gets its cluster and a copy of the text", async () => {
    store("0.2.0")
    const { clusters, textOf } = await visit()
    expect(activities(clusters)).toEqual(["lesson/launch", "lesson/start"])
    expect(textOf("sandbox").tabs).not.toEqual([])
    expect(textOf("lesson/launch")).toEqual(textOf("sandbox"))
  })

  test("gets no text if it is finished, and keeps one that it has", async () => {
    store("first")
    localStorage.setItem("orrery.draft/lesson/desired-state", "own")
    const { textOf } = await visit()
    expect(["desired-state", "who-lands-where"].map((id) => textOf(`lesson/${id}`).scratch)).toEqual(["own", ""])
  })

  test("leaves a cluster that another tab has open", async () => {
    store("0.2.0")
    const migrate = await beginVisit()
    browser.locks.add(`orrery/${storedProgress().journeys.start.cluster}`)
    await migrate()
    expect(activities([...database().values()] as SavedCluster[])).toEqual(["lesson/launch"])
  })
})

test("5: only the sizes that the user has set are kept", async () => {
  store("0.2.0")
  expect((await visit()).sizes).toEqual({ dock: 336 })
  localStorage.setItem("orrery.settings", JSON.stringify({ sizes: { reader: 500 } }))
  expect((await visit()).sizes).toEqual({ reader: 500 })
})

test("6: the terminal of 0.2.0 keeps its output", async () => {
  store("0.2.0")
  const { cluster, shells } = JSON.parse(sessionStorage.getItem("orrery.terminal") ?? "")
  expect(shells).not.toEqual([])
  expect((await visit()).readTerminal(cluster)).toEqual(shells)
})

describe("7: a cluster that 0.4.0 has set aside", () => {
  const withLines = (...lines: string[]) => savedCluster("a", 1, withInputs(...lines.map((line) => ({ line }))))
  const setAside = (cluster: SavedCluster, from = database()): boolean =>
    from.set(`damaged/${cluster.id}`, { damaged: cluster }).delete(cluster.id)

  test("returns to the list", async () => {
    store("0.4.0")
    const clusters = database("orrery/k8s-winter")
    const before = new Map(clusters)
    for (const cluster of before.values()) setAside(cluster as SavedCluster, clusters)
    expect((await visit("k8s-winter")).clusters).toHaveLength(6)
    expect(clusters).toEqual(before)
  })

  const aside = withLines("x", "y")
  const unknown = { id: "a", keptAt: 1, saved: { version: 3 } } as unknown as SavedCluster
  test.each([
    ["replaces an earlier save", aside, withLines("x"), [aside]],
    ["gives way to a later save", aside, withLines("x", "y", "z"), [withLines("x", "y", "z")]],
    ["is kept beside other work", aside, withLines("x", "z"), [withLines("x", "z"), { ...aside, id: "a-1" }]],
    ["is kept beside a save if its format is unknown", unknown, aside, [aside, { ...unknown, id: "a-1" }]],
  ])("%s", async (_, cluster, restored, expected) => {
    browser = new FakeBrowser()
    setAside(cluster)
    database().set("a", restored)
    await visit()
    expect([...database().values()]).toEqual(expected)
  })

  test.each(["storage is full", "another tab has its lock"])("stays there while %s", async (obstacle) => {
    browser = new FakeBrowser()
    setAside(aside)
    const migrate = await beginVisit()
    if (obstacle === "storage is full") fakeDatabases.entriesMax = 1
    else browser.locks.add("orrery/a")
    await migrate()
    expect([...database().keys()]).toEqual(["damaged/a"])
  })
})

test.each([
  ["0.3.0", "k8s-autumn"],
  ["0.4.0", "k8s-winter"],
  ["0.5.0", "k8s-spring"],
  ["0.6.0", "k8s-summer"],
] as const)("what %s stored is left exactly as it is", async (release, course) => {
  store(release)
  const migrate = await beginVisit(course)
  const before = everything()
  await migrate()
  expect(everything()).toEqual(before)
})

describe.each([
  ["first", undefined],
  ["0.1.0", undefined],
  ["0.2.0", "course"],
] as const)("the storage of %s", (release, course) => {
  async function migrated(disturb: (migrate: () => Promise<void>) => Promise<unknown>) {
    store(release)
    await disturb(await beginVisit(course))
    await (
      await beginVisit(course)
    )()
    return everything()
  }

  test("ends the same after a second visit, and after two runs at once", async () => {
    const expected = await migrated(async () => {})
    expect(await migrated((migrate) => migrate())).toEqual(expected)
    expect(await migrated((migrate) => Promise.all([migrate(), migrate()]))).toEqual(expected)
  })

  test("ends the same whichever write was the last before storage filled up or the page closed", async () => {
    const expected = await migrated(async () => {})
    for (let allowed = 0, wasCut = true; wasCut; allowed++) {
      let writes = 0
      const limited =
        <Args extends unknown[], Result>(write: (...args: Args) => Result) =>
        (...args: Args): Result => {
          if (++writes > allowed) throw new DOMException("", "QuotaExceededError")
          return write(...args)
        }
      const found = await migrated(async (migrate) => {
        const [area, clusters] = [browser.localStorage, database(course ? `orrery/${course}` : "orrery")]
        const [setItem, set] = [limited(area.setItem.bind(area)), limited(clusters.set.bind(clusters))]
        vi.spyOn(area, "setItem").mockImplementation(setItem)
        vi.spyOn(clusters, "set").mockImplementation(set)
        await migrate()
        vi.restoreAllMocks()
      })
      expect(found, `after ${allowed} writes`).toEqual(expected)
      wasCut = writes > allowed
    }
  })
})

test.each(["first", "0.2.0"] as const)("the progress of %s is whole while storage is full", async (release) => {
  store(release)
  const { journeys } = await visit()
  store(release)
  browser.localStorage.isFull = true
  expect((await visit()).journeys).toEqual(journeys)
})

test("a page that could not store its migrated progress still follows another tab", async () => {
  store("first")
  browser.localStorage.isFull = true
  await visit()
  browser.localStorage.isFull = false
  const later = await import("../../../learning/course/progress.ts")
  storeProgress({ version: 2, journeys: { there: later.notStarted } })
  const key = "orrery.progress.v2"
  browser.window.dispatchEvent(Object.assign(new Event("storage"), { key, newValue: localStorage.getItem(key) }))
  expect(later.progressStore.getState().journeys).toHaveProperty("there")
})

test("a backup of 0.2.0 gets the same changes as that release's storage", async () => {
  store("0.2.0")
  const inBrowser = await visit()
  const { readBackup } = await import("../backup/format.ts")
  const read = readBackup(fixture("0.2.0", "backup.json"))
  assert(read.ok)
  const { progress, clusters, settings, editors } = (await import("./migrations.ts")).migrateWork(read.value.contents)
  expect(progress.journeys).toEqual(inBrowser.journeys)
  expect(activities(clusters)).toEqual(activities(inBrowser.clusters))
  expect(editors.map(({ activity }) => activity).toSorted()).toEqual(activities(clusters))
  expect(settings["sizes"]).toEqual(inBrowser.sizes)
})
