// Visits one browser's storage with releases that can and cannot read each other's work, in any order.
import * as fc from "fast-check"
import { afterEach, expect, test, vi } from "vitest"
import { caseCount } from "../../../dev/testing/case-count.ts"
import { FakeBrowser } from "../../cluster/fixtures/fake-browser.ts"
import { fakeDatabases } from "../../cluster/fixtures/fake-databases.ts"
import { SlowEngine } from "../../cluster/fixtures/slow-engine.ts"

afterEach(() => void vi.useRealTimers())

const future = { future: true }
const lessonRecord = { cluster: "", attempts: 1, lasted: {}, hints: {} }
const walk = { open: 0, past: {}, guesses: {}, values: {} }

/** The page of this release. With `future`, its engine stands in for that of a later one. */
async function loadPage(newFields: object) {
  vi.clearAllTimers()
  vi.resetModules()
  const page = {
    ...(await import("../../../messages/catalogue.ts")),
    ...(await import("../../cluster/engine/connection.ts")),
    ...(await import("../../cluster/opening/open-cluster.ts")),
    ...(await import("../../cluster/saving/notices.ts")),
    ...(await import("../../learning/course/progress.ts")),
    ...(await import("../../learning/course/run-log.ts")),
    ...(await import("../../learning/course/work.ts")),
    ...(await import("../../learning/home/hand-in-file.ts")),
    ...(await import("../../navigation/links.ts")),
    ...(await import("../saved-work/backup/format.ts")),
    ...(await import("./start-site.ts")),
  }
  const engine = Object.assign(new SlowEngine(), { newFields })
  page.openCatalogue()
  page.connect(engine.handle)
  async function settle<T>(work?: Promise<T>, hasStalled = () => false) {
    for (let idle = 0; idle < 3 && !hasStalled(); idle = engine.step() ? 0 : idle + 1) {
      await vi.dynamicImportSettled()
      await vi.advanceTimersByTimeAsync(idle > 0 ? 500 : 0)
    }
    return work as Promise<T>
  }
  await settle(page.startSite())
  return { ...page, engine, settle }
}

/** What a later release adds to the progress and the log: a field of an entry, and a whole entry of a new shape. */
function addNewerRecords(name: string, startedAt: number) {
  const change = <T>(key: string, empty: T, edit: (stored: T) => object) =>
    localStorage.setItem(key, JSON.stringify(edit(JSON.parse(localStorage.getItem(key) ?? JSON.stringify(empty)))))
  change("orrery.progress.v2", { version: 2, journeys: {} }, (progress) => ({
    ...progress,
    journeys: { ...progress.journeys, [name]: { ...lessonRecord, walk, future: name } },
  }))
  change("orrery.runs", [] as object[], (runs) => [
    ...runs,
    { assignment: name, scenario: name, draw: "", startedAt, number: 1, future: name },
    { assignment: `new-shape-${name}`, startedAt: "soon" },
  ])
}

const visit = fc.record({
  release: fc.constantFrom("older", "newer"),
  action: fc.constantFrom("begin a drill", "continue a drill", "stall in a drill"),
  which: fc.nat(5),
})

test("older and newer releases take turns with one browser's storage, and lose nothing @medium", async () => {
  vi.useFakeTimers()
  vi.doMock("../../platform/site-data.ts", () => ({ loadSiteData: async () => ({ courses: [], drills: [] }) }))
  vi.doMock("../../platform/key-value.ts", () => fakeDatabases.module)

  const property = fc.asyncProperty(fc.array(visit, { minLength: 4, maxLength: 8 }), async (visits) => {
    const browser = new FakeBrowser()
    localStorage.setItem("orrery.been-here", "yes")
    const drills = new Map<string, { lines: string[]; isNewer: boolean }>()
    const newerNames: string[] = []

    for (const [index, { release, action, which }] of visits.entries()) {
      const name = `visit-${index}`
      const isNewer = release === "newer"
      if (isNewer) addNewerRecords(name, newerNames.push(name))
      browser.history.replaceState(null, "", "?sandbox")
      const page = await loadPage(isNewer ? future : {})
      let id = [...drills.keys()][which % drills.size]
      if (action === "begin a drill" || id === undefined) {
        const boot = { seed: 1, topology: {}, activity: "scenario/drill" }
        id = await page.settle(page.createCluster(boot, new AbortController().signal))
        page.sendToScenario({ type: "play/start", script: { goals: [] } })
        drills.set(id, { lines: [], isNewer })
      } else page.openCluster(id)
      const drill = drills.get(id)!
      const isReplayingDrill = () => page.engine.cluster?.isReplaying === true && page.engine.cluster.inputs.length > 0
      await page.settle(undefined, () => action === "stall in a drill" && isReplayingDrill())

      if (drill.isNewer && !isNewer) expect(page.shownNotice.getState()?.say).toBe("needsNewer")
      else if (isReplayingDrill()) {
        page.engine.cluster = undefined
        page.engine.respond({ type: "replaced" })
      } else {
        void page.run(name)
        drill.lines.push(name)
      }
      // The page restarts a drill that has stalled, so it saves that in its own format too.
      drill.isNewer ||= isNewer
      page.setLessonRecord("other", { attempts: index })
      page.addRuns([{ assignment: "other", scenario: "", draw: "", startedAt: 100 + index, number: 1 }])
      await page.settle()

      const work = await page.settle(page.currentWork())
      const handIn = page.handInFile("Student", page.gradableIn(work), [])
      const backup = page.readBackup(JSON.stringify({ ...page.backupHeader, ...work }))
      for (const { clusters } of [handIn, backup.ok ? backup.value.contents : { clusters: [] }])
        for (const [each, { lines }] of drills)
          for (const text of ["play/start", ...lines])
            expect(JSON.stringify(clusters.find((cluster) => cluster.id === each))).toContain(`"${text}"`)
      for (const each of newerNames) {
        expect(handIn.lessons[each]).toMatchObject({ future: each })
        expect(handIn.runs).toContainEqual(expect.objectContaining({ future: each }))
        expect(localStorage.getItem("orrery.runs")).toContain(`new-shape-${each}`)
      }
      browser.unloadPage()
    }
  })
  await fc.assert(property, { numRuns: caseCount(200, 12) })
})
