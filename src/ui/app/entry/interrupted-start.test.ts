// Interrupts the start of an exam, a drill and an incident at each of its waits, in each way. A wait is a response or a
// frame of the engine, or a write to IndexedDB.
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest"
import { assignmentsOf } from "../../../teaching/lessons/assignments.ts"
import { bundlePath } from "../../../teaching/lessons/content.ts"
import { readLibrary } from "../../../teaching/lessons/read/library.ts"
import { readRunRecords } from "../../../worker/grading/sheets/run-records.ts"
import { drawOf } from "../../../worker/grading/sheets/attempts.ts"
import { attemptStartIn, startIn } from "../../../worker/grading/sheets/runs.ts"
import { handleLessonRequest } from "../../../worker/session/lesson-reader.ts"
import { FakeBrowser } from "../../cluster/fixtures/fake-browser.ts"
import { fakeDatabases } from "../../cluster/fixtures/fake-databases.ts"
import { ScenarioEngine } from "../../cluster/fixtures/scenario-engine.ts"
import type { SavedCluster } from "../../cluster/saving/cluster-store.ts"

const scenarioFile = (name: string, more = "") => `{apiVersion: orrery.dev/v1alpha1, kind: Scenario,
  metadata: {name: ${name}}, spec: {title: ${name}, ${more} goals: [{name: a, within: 5m, expect: "false"}]}}`

const course = readLibrary({
  "exam.yaml": scenarioFile("exam", "exam: {},"),
  "drill.yaml": scenarioFile("drill"),
  "index.yaml": `{id: c, tracks: [{title: A, items: [{path: exam.yaml, attempts: 1}, {path: drill.yaml, attempts: 1},
    {incident: incident, edition: 2, attempts: 1}]}]}`,
})
const incident = { file: "i.yaml", files: { "i.yaml": scenarioFile("incident-b1-7", "past: 1m,") } }
const kinds = ["exam", "drill", "incident"] as const
type Kind = (typeof kinds)[number]
const assignmentOf = (kind: Kind) =>
  assignmentsOf(course)
    .filter((each) => each.kind !== "lesson")
    .find((each) => each.kind === kind)!

beforeEach(() => {
  vi.useFakeTimers()
  const bundles = new Map(Object.entries(course.bundles).map(([key, files]) => [bundlePath(key), files]))
  vi.doMock("../../platform/site-data.ts", () => ({
    loadSiteData: async (path: string) => bundles.get(path) ?? course,
  }))
  vi.doMock("../../learning/practice/incident-catalogue.ts", () => ({
    catalogueOf: async () => ({}),
    assignedIncident: () => ({ code: { edition: 2, level: 1, seed: 7 } }),
    drawIncident: () => incident,
    planIncident: () => ({}),
    generateIncident: () => incident,
    dailyEdition: 2,
    incidentOfTheDay: undefined,
    scenarioFileName: incident.file,
  }))
})
afterEach(() => void vi.useRealTimers())

async function pass(millis = 0) {
  await vi.advanceTimersByTimeAsync(millis)
  await vi.dynamicImportSettled()
  await vi.advanceTimersByTimeAsync(0)
}

/** Loads the site in a tab. */
async function loadPage(browser: FakeBrowser, kind: Kind) {
  vi.resetModules()
  const writes: (() => void)[] = []
  const set: typeof fakeDatabases.module.set = async (...write) => {
    await new Promise<void>((resolve) => writes.push(resolve))
    return fakeDatabases.module.set(...write)
  }
  vi.doMock("../../platform/key-value.ts", () => ({ ...fakeDatabases.module, set }))
  const site = {
    ...(await import("../../../messages/catalogue.ts")),
    ...(await import("../../cluster/engine/connection.ts")),
    ...(await import("../../cluster/engine/world.ts")),
    ...(await import("../../cluster/opening/restart.ts")),
    ...(await import("../../cluster/saving/cluster-list.ts")),
    ...(await import("../../cluster/saving/notices.ts")),
    ...(await import("../../navigation/navigate.ts")),
    ...(await import("../../navigation/screen.ts")),
    ...(await import("../../navigation/links.ts")),
    ...(await import("../../learning/course/library.ts")),
    ...(await import("../../learning/exam/new-attempt.ts")),
    ...(await import("../../learning/scenario/runner/actions.ts")),
    ...(await import("../../learning/scenario/runner/watch-run.ts")),
    ...(await import("./start-site.ts")),
  }
  const ask = vi.spyOn(await import("../../view-state/end-question.ts"), "askBeforeEnding").mockResolvedValue(false)
  const engine = new ScenarioEngine((frame) => site.world.setState(frame))
  site.openCatalogue()
  site.connect({
    ...engine.handle,
    send: (request) =>
      request.type === "scenario/read" ? engine.respond(handleLessonRequest(request)) : engine.handle.send(request),
  })
  // The pane of a run does this.
  site.watchRun()
  void site.startSite()

  const page = {
    ...site,
    browser,
    engine,
    ask,
    /** Whether the panes have shown something of the run that its start page does not. */
    hasShownRun: false,
    /** Ends one wait. Returns false if the page waits for nothing. */
    async step() {
      await pass()
      const write = writes.shift()
      write?.()
      const hasStepped = write !== undefined || engine.step()
      await pass()
      const screen = site.currentScreen()
      page.hasShownRun ||= ["scenario", "exam"].includes(screen.type) && site.clusterOn(screen) !== undefined
      return hasStepped
    },
    async settle() {
      do while (await page.step());
      // A tab polls for a lock.
      while (await pass(100).then(() => page.step()))
    },
    /** Opens the assignment's start page, and returns what its button does. */
    async openStartPage() {
      site.openAssignment(assignmentOf(kind))
      await page.settle()
      const screen = site.currentScreen()
      if (!("source" in screen)) return undefined
      const { scenario } = screen.source
      return () =>
        kind === "exam" ? void site.navigate(site.newAttempt(scenario, "Zoe", false)) : site.runScenario(scenario)
    },
    isInRun: () =>
      site.currentScreen().status === "open" && site.currentScreen().type === (kind === "exam" ? kind : "scenario"),
  }
  await page.settle()
  return page
}

type Page = Awaited<ReturnType<typeof loadPage>>

function newBrowser(opener?: FakeBrowser) {
  const browser = new FakeBrowser(opener)
  localStorage.setItem("orrery.been-here", "yes")
  localStorage.setItem("orrery.student", "Zoe")
  browser.history.replaceState(null, "", "?page=course")
  return browser
}

const storedLog = () => readRunRecords(JSON.parse(localStorage.getItem("orrery.runs") ?? "[]"))

/** The runs that another page would find. */
function storedRuns({ browser }: Page) {
  const unwritten = browser.localStorage.keys().filter((key) => key.startsWith("orrery.unwritten/"))
  const clusters = [
    ...fakeDatabases.module.createStore("orrery").values(),
    ...unwritten.map((key): unknown => JSON.parse(localStorage.getItem(key)!)),
  ] as SavedCluster[]
  return [...new Map(clusters.map((each) => [each.id, each])).values()].filter((each) => attemptStartIn(each) !== 0)
}

async function reopen(page: Page, kind: Kind, isClosed: boolean, hasCrashed = false) {
  page.browser.unloadPage({ hasCrashed })
  vi.clearAllTimers()
  return loadPage(isClosed ? newBrowser(page.browser) : page.browser, kind)
}

const settled = async (page: Page) => page.settle().then(() => page)

/** Each returns the page in which the student goes on. */
const interruptions: Record<string, (page: Page, kind: Kind, start: () => void) => Promise<Page>> = {
  "a reload": (page, kind) => reopen(page, kind, false),
  "closing the tab": (page, kind) => reopen(page, kind, true),
  "a crash": (page, kind) => reopen(page, kind, true, true),
  async Back(page) {
    const wasInSetup = page.engine.isInSetup
    page.browser.history.go(-1)
    await page.settle()
    if (wasInSetup && page.engine.cluster?.start) expect(page.engine.isInSetup, "the clock has not started").toBe(true)
    return page
  },
  "the course home"(page) {
    page.openCourseHome()
    return settled(page)
  },
  "the sandbox"(page) {
    page.openSandbox()
    return settled(page)
  },
  "a valid link"(page) {
    page.browser.history.enterFragment("#link")
    return settled(page)
  },
  "a damaged link": (page) => enterDamagedLink(page, "#cut", "unreadable"),
  "a damaged link to a scenario": (page) => enterDamagedLink(page, "#scenario1.AAAA", "damagedLink"),
  async "a second click"(page, _kind, start) {
    start()
    await page.settle()
    expect(page.isInRun()).toBe(true)
    return page
  },
  async "a start in a second tab"(page, kind) {
    const other = await loadPage(newBrowser(page.browser), kind)
    ;(await other.openStartPage())?.()
    for (const tab of [other, page, other, page]) {
      tab.browser.focus()
      await tab.settle()
    }
    expect([page.isInRun(), other.isInRun()].filter(Boolean), "the tabs that have the attempt").toHaveLength(1)
    const chosen = page.isInRun() ? page : other
    chosen.browser.focus()
    return chosen
  },
  async "a failed download, and trying again"(page) {
    page.engine.failsDownload = true
    await page.settle()
    page.engine.failsDownload = false
    if (page.world.getState().failed) void page.tryAgain()
    await page.settle()
    expect(page.isInRun()).toBe(true)
    return page
  },
  async "a failed download, and a reload"(page, kind) {
    page.engine.failsDownload = true
    return reopen(await settled(page), kind, false)
  },
  "a hung engine"(page) {
    page.engine.hang()
    return settled(page)
  },
  "a blocked database": (page, kind) => withFailingStorage(page, kind, { isBlocked: true, isFull: false }),
  "a full localStorage": (page, kind) => withFailingStorage(page, kind, { isBlocked: false, isFull: true }),
  "no room in either": (page, kind) => withFailingStorage(page, kind, { isBlocked: true, isFull: true }),
}

async function enterDamagedLink(page: Page, fragment: string, notice: string) {
  // Outside a start, the course home reports a damaged link to a scenario.
  const goesOn = page.isNavigating() || notice === "unreadable"
  page.browser.history.enterFragment(fragment)
  await page.settle()
  if (goesOn) expect([page.isInRun(), page.shownNotice.getState()?.say]).toEqual([true, notice])
  expect(location.href).not.toMatch(/#|_link/)
  const boots = page.engine.requests.filter(({ type }) => type === "boot")
  expect(boots, "the course home's and the run's").toHaveLength(2)
  return page
}

async function withFailingStorage(page: Page, kind: Kind, { isBlocked, isFull }: Record<string, boolean>) {
  Object.assign(fakeDatabases, { isBlocked })
  Object.assign(page.browser.localStorage, { isFull })
  await page.settle()
  if (!page.isInRun()) expect(page.library.getState().error).toMatch(/did not start and does not count/)
  else expect(storedRuns(page), "a run that is shown").toHaveLength(1)
  page.browser.unloadPage()
  vi.clearAllTimers()
  fakeDatabases.isBlocked = page.browser.localStorage.isFull = false
  return loadPage(page.browser, kind)
}

/** Chooses the assignment again unless it is open, and expects its first attempt, ready for work. */
async function expectFirstAttempt(page: Page, kind: Kind) {
  if (!page.isInRun()) (await page.openStartPage())?.()
  await page.settle()
  const { start, speed } = page.engine.cluster!
  expect([page.isInRun(), page.world.getState().scenarioRun?.status, speed]).toEqual([true, "playing", 1])
  const { startedAt } = start!.attempt!
  expect(storedLog()).toMatchObject([{ startedAt, number: 1, draw: drawOf(assignmentOf(kind), "Zoe") }])
  expect(storedRuns(page).map(startIn)).toEqual([start])
  expect(start!.attempt).toEqual({ startedAt, number: 1 })
  return { ...start, attempt: undefined }
}

async function beginStart(kind: Kind) {
  vi.clearAllTimers()
  const page = await loadPage(newBrowser(), kind)
  const start = (await page.openStartPage())!
  start()
  return { page, start }
}

const cases = kinds.flatMap((kind) =>
  Object.keys(interruptions).map((way) => {
    const isMedium = kind === "exam" && ["a reload", "a damaged link"].includes(way)
    return { kind, way, tier: isMedium ? " @medium" : " @slow" }
  }),
)

describe("a start costs no attempt, and shows none for free", () => {
  for (const { kind, way, tier } of cases)
    test(`${kind}: ${way}${tier}`, async () => {
      const undisturbed = await beginStart(kind)
      let waits = 0
      while (await undisturbed.page.step()) waits++
      expect(waits).toBeGreaterThan(5)
      const draw = await expectFirstAttempt(undisturbed.page, kind)

      for (let wait = 0; wait <= waits; wait++) {
        const { page, start } = await beginStart(kind)
        for (let ended = 0; ended < wait; ended++) await page.step()
        const after = `after ${wait} of ${waits} waits`
        const next = await interruptions[way]!(page, kind, start)
        const counted = storedLog().map(({ startedAt }) => startedAt)
        expect(storedRuns(next).map(attemptStartIn), `what counts can be resumed, ${after}`).toEqual(counted)
        if (page.hasShownRun) expect(counted, `what was shown counts, ${after}`).toHaveLength(1)
        const hadOpened = storedLog().some(({ score }) => score !== undefined)
        expect(await expectFirstAttempt(next, kind), after).toEqual(draw)
        if (!hadOpened) expect(next.ask, after).not.toHaveBeenCalled()
      }
    })
})

describe.each(kinds)("an attempt that 0.5.0 logged and did not save @slow", (kind) => {
  async function withRecord(more: object) {
    const browser = newBrowser()
    const assignment = assignmentOf(kind)
    const record = {
      startedAt: 5,
      number: 1,
      assignment: assignment.id,
      scenario: kind,
      draw: drawOf(assignment, "Zoe"),
    }
    localStorage.setItem("orrery.runs", JSON.stringify([{ ...record, ...more }]))
    return loadPage(browser, kind)
  }

  test(`starts as that attempt: ${kind}`, async () => {
    const page = await withRecord({})
    await expectFirstAttempt(page, kind)
    expect([storedLog()[0]?.startedAt, page.ask.mock.calls]).toEqual([5, []])
  })

  test(`is not given back if the page has shown it: ${kind}`, async () => {
    const page = await withRecord({ inputs: { count: 1, hash: "" } })
    page.ask.mockResolvedValue(true)
    ;(await page.openStartPage())!()
    await page.settle()
    expect([page.ask.mock.calls.length, page.engine.cluster?.start?.attempt?.number]).toEqual([1, 2])
  })
})
