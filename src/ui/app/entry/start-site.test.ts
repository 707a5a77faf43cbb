// Saving and opening as a whole: each test loads the page's modules afresh, with a fake browser, engine and clock.
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest"
import type { ShareRequest } from "../../../worker/protocol/sharing.ts"
import { micros } from "../../../core/base/time.ts"
import { firstLesson } from "../../../teaching/lessons/content.ts"
import type { WorkerResponse } from "../../../worker/protocol/protocol.ts"
import type { Destination } from "../../navigation/destination.ts"
import type { World } from "../../cluster/engine/world.ts"
import { FakeBrowser, savedCluster, withInputs } from "../../cluster/fixtures/fake-browser.ts"
import { fakeDatabases } from "../../cluster/fixtures/fake-databases.ts"
import { FakeEngine } from "../../cluster/fixtures/fake-engine.ts"
import { exampleNames } from "../../tools/editor/example-names.ts"
import type { SavedCluster } from "../../cluster/saving/cluster-store.ts"
import { openTabs } from "../../view-state/panes.ts"

vi.mock("../../platform/site-data.ts", () => ({ loadSiteData: async () => ({ courses: [], drills: [] }) }))

let browser: FakeBrowser
beforeEach(() => {
  vi.useFakeTimers()
  vi.doMock("../../platform/key-value.ts", () => fakeDatabases.module)
  browser = new FakeBrowser()
  localStorage.setItem("orrery.been-here", "yes")
})
afterEach(() => void vi.clearAllTimers().useRealTimers())

const pass = (millis = 0) => vi.advanceTimersByTimeAsync(millis)
const booted = { type: "booted", seed: 1, epochMicros: 0, engine: "e", kinds: [] }
const opened = { type: "opened", engine: "e", view: {} }
const refused = { type: "refused", why: { say: "problem", about: { problem: "bad" } }, unopened: true }

/** A page that has booted a new cluster, or is still opening a saved one. */
async function loadPage(stored?: SavedCluster) {
  vi.resetModules()
  const modules = {
    ...(await import("../../../messages/catalogue.ts")),
    ...(await import("../../cluster/engine/connection.ts")),
    ...(await import("../../cluster/engine/world.ts")),
    ...(await import("../../view-state/settings.ts")),
    ...(await import("../../navigation/destination.ts")),
    ...(await import("../../navigation/navigate.ts")),
    ...(await import("../../navigation/links.ts")),
    ...(await import("../../learning/scenario/runner/route.ts")),
    ...(await import("../../cluster/saving/cluster-list.ts")),
    ...(await import("../../cluster/saving/current-cluster.ts")),
    ...(await import("../../cluster/saving/last-position.ts")),
    ...(await import("../../cluster/saving/notices.ts")),
    ...(await import("../../cluster/saving/persistence.ts")),
    ...(await import("../../cluster/opening/restart.ts")),
    ...(await import("../../cluster/saving/save.ts")),
    ...(await import("../../cluster/sharing/sharing.ts")),
    ...(await import("./start-site.ts")),
  }
  const engine = new FakeEngine()
  const page = {
    ...modules,
    engine,
    state: () => ({
      ...modules.savedClusters.getState(),
      ...modules.persistence.getState(),
      ...modules.currentCluster.getState(),
      ...modules.navigation.getState(),
      notice: modules.shownNotice.getState(),
    }),
    go(destination: Destination) {
      void modules.navigate(destination)
      return pass()
    },
    openFile: (text: string) => page.go(modules.recordingFrom({ type: "file", text })),
    /** Answers the saves that the page waits for, if the test does not care what they hold. */
    refuseSaves: () => page.respond(...page.sent("save").map((save) => ({ ...save, ...refused }))),
    answerCheck: (why?: object) => page.respond({ ...page.sent("source/check").at(-1), why }),
    sent: (type: string) => engine.requests.filter((request) => request.type === type),
    show: (state: object): void => modules.world.setState(state as Partial<World>),
    async respond(...responses: readonly object[]): Promise<void> {
      for (const response of responses) {
        engine.respond({ id: engine.openingId, ...response } as WorkerResponse)
        await pass()
      }
    },
    answerSave: (fields: object = {}, openingId = modules.world.getState().booted?.id): Promise<void> =>
      page.respond({ ...page.sent("save").at(-1), type: "saved", openingId, saved: savedCluster("", 1, fields).saved }),
    saveNow: (fields: object = {}): Promise<unknown> => Promise.all([modules.saveCluster(), page.answerSave(fields)]),
  }
  page.openCatalogue()
  page.connect(engine.handle)
  if (stored) await page.clusterStore.put(stored)
  void page.startSite()
  await pass()
  if (!stored) await page.respond(booted)
  return page
}

const hosts = new Map([["node-1", {}]])
const timeline = (name: string, inputs: number) => ({ timeline: { branches: [{ id: 1, name, inputs }] } })

describe("a save is requested", () => {
  test.each([
    [400, { branch: 2 }],
    [400, timeline("renamed", 0)],
    [400, timeline("main", 1)],
    [15_000, timeline("main", 0)],
  ])("%d ms after %j, however time passes meanwhile @slow", async (delay, change) => {
    const page = await loadPage()
    page.show(timeline("main", 0))
    await pass(400)
    page.show({ now: 1 })
    page.show(change)
    await pass(delay - 1)
    page.show({ now: 2 })
    expect(page.sent("save")).toHaveLength(1)
    await pass(1)
    expect(page.sent("save")).toHaveLength(2)
    await pass(60_000)
    expect(page.sent("save")).toHaveLength(2)
  })

  test("after an input or a new moment, and once more for all inputs during that save @slow", async () => {
    const page = await loadPage()
    for (const hint of [0, 1, 2]) page.sendToScenario({ type: "play/hint", hint })
    expect(page.sent("save")).toHaveLength(1)
    await page.answerSave()
    await page.answerSave()
    expect(page.sent("save")).toHaveLength(2)
    page.show({ moments: [{}] })
    await pass()
    expect(page.sent("save")).toHaveLength(3)
  })

  test.each([
    [{}, 2],
    [{ exam: {} }, 4],
    [{ exam: {}, failed: {} }, 0],
  ])("on hiding and showing the tab, and in between only for a working exam: %j @medium", async (state, saves) => {
    const page = await loadPage()
    page.show(state)
    for (const hidden of [true, false]) {
      browser.setHidden(hidden)
      await pass(30_000)
    }
    expect(page.sent("save")).toHaveLength(saves)
  })
})

describe("a save", () => {
  test("goes to the cluster that the engine names, which stays locked until then", async () => {
    const page = await loadPage()
    const [{ id }, { openingId }] = [page.state(), page.engine]
    await page.go({ type: "new-cluster", seed: 2, topology: {} })
    await page.respond(booted)
    expect(browser.locks.size).toBe(2)
    await page.answerSave({}, openingId)
    expect(page.state().clusters).toMatchObject([{ id }])
    expect([...browser.locks]).toEqual([`orrery/${page.state().id}`])
  })

  test("overwrites a stored cluster only once its replay has ended", async () => {
    const page = await loadPage(savedCluster("a"))
    for (const [response, now] of [
      [booted, 100],
      [opened, 7],
    ] as const) {
      await page.respond(response)
      await page.saveNow({ now: 7 })
      expect(page.state().clusters).toMatchObject([{ saved: { now } }])
    }
  })

  test("is not taken back in time by the position at which the tab was once hidden", async () => {
    const page = await loadPage()
    page.saveLastPosition(page.state().id, { branch: 1, now: micros(30), playing: true, isAtEnd: false })
    await page.saveNow()
    expect(page.resumed(page.state().clusters[0]!).now).toBe(100)
  })

  test("that has failed makes the browser ask before the tab closes, until one succeeds", async () => {
    const page = await loadPage()
    const asked = []
    for (const room of [Infinity, 0, Infinity]) {
      fakeDatabases.entriesMax = room
      await page.saveNow()
      asked.push(!browser.window.dispatchEvent(new Event("beforeunload", { cancelable: true })))
    }
    expect(asked).toEqual([false, true, false])
  })

  test("that finds the storage full stays in localStorage until it is written or deleted", async () => {
    const page = await loadPage()
    page.show({ hosts })
    const kept = (): readonly string[] =>
      browser.localStorage
        .keys()
        .flatMap((key) => /unwritten|left/.exec(key)?.[0] ?? [])
        .toSorted()
    async function closeWhileFull(): Promise<void> {
      fakeDatabases.entriesMax = 0
      await page.saveNow()
      browser.window.dispatchEvent(new Event("pagehide"))
      await page.answerSave()
      fakeDatabases.entriesMax = Infinity
    }
    await closeWhileFull()
    expect([page.state().notice?.say, kept()]).toEqual(["full", ["left", "unwritten"]])
    await page.saveNow()
    expect(kept()).toEqual(["left"])
    await closeWhileFull()
    await page.deleteCluster(page.state().id)
    expect([page.state().clusters, kept()]).toEqual([[], []])
  })

  test.each(["memory", "evictable"])("shows the notice %j once in a browser, and never over another", async (say) => {
    fakeDatabases.isBlocked = say === "memory"
    vi.spyOn(navigator.storage, "persist").mockRejectedValue(new Error("missing"))
    const notices = []
    for (const notice of [{ say: "unopened", values: {} } as const, undefined, undefined]) {
      browser.unloadPage()
      browser.history.replaceState(null, "", "?sandbox")
      const page = await loadPage()
      await page.respond(opened)
      if (notice) page.showNotice(notice)
      await page.saveNow()
      expect(page.state().notice?.say).not.toBe("evictable")
      await page.go(page.courseHome)
      notices.push(page.state().notice?.say)
      expect(page.state().isEvictable).toBe(say === "evictable")
    }
    expect(notices).toEqual(["unopened", say, undefined])
  })

  test("remembers that persistent storage was not granted, until it is", async () => {
    const persist = vi.spyOn(navigator.storage, "persist").mockReturnValueOnce(new Promise(() => {}))
    await (await loadPage()).saveNow()
    browser.unloadPage()
    const page = await loadPage()
    expect(page.state().isEvictable).toBe(true)
    await page.respond(opened)
    await page.saveNow()
    expect([persist.mock.calls.length, page.state().isEvictable]).toEqual([2, false])
  })

  test("asks for persistent storage once, when there is work to lose", async () => {
    const persist = vi.spyOn(navigator.storage, "persist")
    const page = await loadPage()
    await page.saveNow(withInputs({ type: "play/start" }, { type: "browser/open" }))
    await page.saveNow(withInputs({ type: "play/start", script: { lesson: firstLesson } }, { type: "terminal/line" }))
    expect(persist).not.toHaveBeenCalled()
    for (const type of ["play/answer", "terminal/line"]) {
      await page.saveNow(withInputs({ type: "play/start" }, { type }))
      expect(persist).toHaveBeenCalledOnce()
    }
    expect(page.state().isEvictable).toBe(false)
  })
})

test.each([
  [{ now: 5 }, { now: 5, playing: true, isAtEnd: false }],
  [
    { now: 9, scenarioRun: { diagnosis: {} } },
    { now: 9, playing: true, isAtEnd: true },
  ],
  [
    { now: 5, scenarioRun: { diagnosis: {} } },
    { now: 9, playing: false, isAtEnd: true },
  ],
])("a tab that is hidden at %j, and closed later, keeps the position %j", async (state, position) => {
  const page = await loadPage()
  page.show({ hosts, end: 9, playing: true, ...state })
  browser.setHidden(true)
  page.show({ now: 1 })
  browser.window.dispatchEvent(new Event("pagehide"))
  expect(page.readLastPosition(page.state().id)).toMatchObject(position)
})

test("a tab that closes just after its cluster was restored still counts as playing", async () => {
  const page = await loadPage(savedCluster("a"))
  await page.respond(booted, opened)
  page.show({ hosts, playing: false })
  browser.window.dispatchEvent(new Event("pagehide"))
  expect(page.readLastPosition("a")).toMatchObject({ playing: true })
})

describe("opening", () => {
  test.each([true, false])(
    "the tab's own cluster restores playing: %s, and says nothing of a new engine",
    async (playing) => {
      if (!playing) localStorage.setItem("orrery.left/a", JSON.stringify({ branch: 1, now: 100, playing }))
      const page = await loadPage(savedCluster("a"))
      await page.respond(booted, { ...opened, engine: "old", differences: [] })
      expect(page.sent("pace")).toHaveLength(Number(playing))
      expect(page.state()).toMatchObject({ id: "a", notice: undefined, pending: undefined })
    },
  )

  test.each([
    [{}, "linked"],
    [{ engine: "old" }, "another_unknown"],
    [{ engine: "old", same: true }, "another_same"],
    [{ engine: "old", differences: [] }, "sameOutcomes"],
    [{ differences: [{}] }, "another_differs"],
  ])("a link with the outcome %j says %s, and offers the way back", async (outcome, say) => {
    const page = await loadPage()
    const back = page.state().id
    browser.history.enterFragment("#link")
    await page.respond(booted, { ...opened, ...outcome })
    expect(page.state().notice).toMatchObject({ say, back })
    expect(page.state().id).not.toBe(back)
  })

  test("a link applies only the valid parts of its view", async () => {
    const page = await loadPage()
    await page.openFile("{}")
    await page.respond(booted)
    for (const panel of ["objects", "browser", "editor", "details"]) {
      const view = { panel, selection: "Pod/a", hiddenNamespaces: ["a"] }
      await page.respond(
        { ...opened, view },
        { ...opened, view: { panel: "other", selection: "a".repeat(400), hiddenNamespaces: ["b", "c".repeat(100)] } },
      )
      expect(page.settings.getState()).toMatchObject({ selection: "Pod/a", hiddenNamespaces: ["a"] })
      expect(openTabs(page.settings.getState()).at(-1)).toBe(panel)
    }
  })

  test.each([
    ["problem", "unopened"],
    ["world/newer", "needsNewer"],
  ])("a save that is refused as %j leaves it in place, and starts a new cluster", async (say, notice) => {
    const page = await loadPage(savedCluster("a"))
    await page.respond({ ...refused, why: { ...refused.why, say } })
    expect(page.state().notice?.say).toBe(notice)
    expect(await page.clusterStore.all()).toEqual([savedCluster("a")])
    expect(page.sent("boot")).toHaveLength(1)
  })

  test("a bad link falls back to the tab's cluster, and a bad file leaves that open", async () => {
    browser.location.hash = "#bad"
    const page = await loadPage(savedCluster("a"))
    await page.respond(refused)
    await page.respond(booted, opened)
    await page.openFile("bad")
    await page.respond(refused)
    expect(page.sent("open")).toMatchObject(["link", "saved", "file"].map((type) => ({ from: { type } })))
    expect(page.state()).toMatchObject({ id: "a", notice: { say: "unreadable" } })
    expect(await page.clusterStore.backups()).toEqual([])
  })

  test("a saved cluster together with a bad link refuses only the link", async () => {
    const page = await loadPage()
    await page.clusterStore.put(savedCluster("chosen"))
    page.openCluster("chosen")
    browser.history.enterFragment("#cut")
    await page.answerCheck(refused.why)
    await page.respond(booted, opened)
    expect(page.state()).toMatchObject({ id: "chosen", notice: { say: "unreadable" } })
    expect([await page.clusterStore.backups(), browser.location.hash]).toEqual([[], ""])
  })

  test("a link that a bad file follows is replayed once, and still applies its view", async () => {
    const page = await loadPage()
    browser.history.enterFragment("#link")
    await pass()
    await page.openFile("bad")
    await page.respond(booted)
    await page.answerCheck(refused.why)
    await page.respond({ ...opened, view: { selection: "Pod/a" } })
    expect(page.sent("open")).toMatchObject([{ from: { type: "link" } }])
    expect(page.settings.getState().selection).toBe("Pod/a")
    expect(page.state()).toMatchObject({ pending: undefined, notice: { say: "unreadable" } })
  })

  const creating: readonly Destination[] = [
    { type: "new-cluster", seed: 2, topology: {} },
    { type: "example", name: exampleNames[0]!, applies: false },
  ]
  test.each(creating)("a bad link or a withdrawn request lets $type create its one cluster", async (destination) => {
    const page = await loadPage()
    await page.go(destination)
    await vi.dynamicImportSettled()
    browser.history.enterFragment("#cut")
    await page.answerCheck(refused.why)
    expect(await page.navigate(Promise.resolve(undefined))).toBe(false)
    await page.respond(booted)
    expect([page.sent("boot").length, page.isNavigating(), browser.location.hash]).toEqual([2, false, ""])
  })

  test("a request that fails after it has aborted another does not repeat that one", async () => {
    const page = await loadPage()
    await page.go({ type: "new-cluster", seed: 2, topology: {} })
    await page.go({ type: "cluster", id: "deleted" })
    await page.respond(booted)
    await page.refuseSaves()
    await page.answerSave()
    expect([page.sent("boot").length, page.isNavigating()]).toEqual([2, false])
    expect(page.world.getState().refused?.message).toMatch(/deleted/)
  })

  test("an address whose fragment is no link falls back to its query", async () => {
    browser.history.replaceState(null, "", "?page=builder#top")
    const page = await loadPage(savedCluster("a"))
    await page.respond(refused, booted, opened)
    expect(browser.location.href).toBe("http://localhost/?page=builder")
  })

  test("an untouched cluster boots it again, in its own profile", async () => {
    const page = await loadPage(savedCluster("a", 1, withInputs()))
    expect(page.sent("boot")).toMatchObject([{ topology: { profile: 1 }, start: { until: 100, resume: true } }])
  })

  test("a cluster finds the save that the last page could not write", async () => {
    localStorage.setItem("orrery.unwritten/a", JSON.stringify(savedCluster("a", 3, { now: 90 })))
    expect((await loadPage(savedCluster("a"))).sent("open")).toMatchObject([{ from: { saved: { now: 90 } } }])
  })

  test("the sandbox takes its latest cluster that is free, and never a lesson's", async () => {
    const page = await loadPage({ ...savedCluster("drill", 9), activity: "scenario/dns" })
    const started = (script: object): object => withInputs({ type: "play/start", script })
    await page.clusterStore.put(savedCluster("with a fault", 1, started({ title: "Faults" })))
    await page.clusterStore.put(savedCluster("taken", 2))
    await page.clusterStore.put(savedCluster("released lesson", 3, started({ title: "Pods", goals: [], steps: [] })))
    browser.locks.add("orrery/taken")
    await page.respond(booted, opened)
    await page.go({ type: "sandbox" })
    await page.respond(booted, opened)
    expect(page.state()).toMatchObject({ id: "with a fault", notice: { say: "sandboxBusy", takeOver: "taken" } })
  })
})

test("Back returns to the course home while the lesson that was chosen there downloads", async () => {
  const page = await loadPage()
  const { library } = await import("../../learning/course/library.ts")
  const route = await import("../../learning/lesson/runner/route.ts")
  vi.spyOn(route, "routeLesson").mockReturnValue(new Promise(() => undefined))
  await page.go(page.courseHome)
  const lessons = [{ id: "pods", folder: "pods", title: "Pods" }]
  library.setState({ catalog: { courses: [{ lessons }], drills: [] } as never })
  await page.go({ type: "lesson", id: "pods" })
  expect(browser.location.search).toBe("?lesson=pods")
  browser.history.go(-1)
  await pass()
  expect(page.state().screen).toMatchObject(page.courseHome)
})

describe("with two tabs", () => {
  test("one that is still taking a cluster over says that it is busy, and then gives it back", async () => {
    const page = await loadPage()
    await page.clusterStore.put(savedCluster("a"))
    const slow = new Promise<SavedCluster>((resolve) => setTimeout(resolve, 4_000, savedCluster("a")))
    vi.spyOn(page.clusterStore, "find").mockReturnValueOnce(slow)
    await page.go({ type: "take-over", id: "a" })
    browser.broadcastFromOtherTab({ type: "take-over", id: "a" })
    await pass(4_000)
    expect(browser.broadcasts).toContainEqual({ type: "busy", id: "a" })
    await page.answerSave()
    await page.respond(booted, opened)
    await page.answerSave()
    await page.answerSave()
    await page.respond(booted)
    expect(page.state().screen).toMatchObject({ reason: "handedOver", cluster: "a" })
    expect(browser.locks).not.toContain("orrery/a")
  })

  test("one waits beyond the timeout only while the other says that it is busy", async () => {
    const page = await loadPage()
    browser.locks.add("orrery/a")
    await page.go({ type: "take-over", id: "a" })
    browser.broadcastFromOtherTab({ type: "busy", id: "a" })
    await pass(15_000)
    expect(page.isNavigating()).toBe(true)
    await pass(6_000)
    expect(page.state().screen).toMatchObject({ reason: "noResponse" })
  })

  test("the second offers to take a cluster over, and opens it once the first has saved and released it", async () => {
    const page = await loadPage()
    await page.clusterStore.put(savedCluster("a"))
    browser.locks.add("orrery/a")
    await page.go({ type: "cluster", id: "a" })
    expect(page.state().screen).toMatchObject({ type: "other-tab", reason: "locked" })
    await page.go({ type: "take-over", id: "a" })
    await pass(11_000)
    expect([page.state().screen, browser.broadcasts]).toMatchObject([
      { reason: "noResponse" },
      [{ type: "take-over", id: "a" }],
    ])
    await page.go({ type: "take-over", id: "a" })
    await page.clusterStore.put(savedCluster("a", 2, { now: 90 }))
    browser.locks.delete("orrery/a")
    await pass(200)
    expect(page.sent("open")).toMatchObject([{ from: { saved: { now: 90 } } }])
  })

  test.each([
    [Infinity, "other-tab", 0],
    [0, "sandbox", 1],
  ])("the first gives up its cluster only if it can save it (room: %d)", async (room, type, locks) => {
    const page = await loadPage()
    fakeDatabases.entriesMax = room
    browser.broadcastFromOtherTab({ type: "take-over", id: page.state().id })
    await pass()
    await page.answerSave()
    await page.answerSave()
    await page.respond(booted)
    expect([page.state().screen.type, browser.locks.size]).toEqual([type, locks])
  })
})

describe("a scenario", () => {
  /** Returns when the page has sent the start. */
  async function startScenario() {
    const page = await loadPage()
    await page.go({ type: "run", activity: "scenario/dns", setup: { name: "dns", cluster: {}, script: {}, seed: 1 } })
    await vi.dynamicImportSettled()
    await pass()
    expect(page.sent("boot").at(-1)).toMatchObject({ start: { resume: false } })
    await page.refuseSaves()
    await page.respond(booted)
    for (const skipping of [true, false]) {
      page.show({ now: 1, end: 1, skipping })
      await pass()
      expect(page.sent("play")).toHaveLength(skipping ? 0 : 1)
    }
    await page.refuseSaves()
    return page
  }

  async function startSetup() {
    const page = await startScenario()
    page.show({ scenarioRun: { status: "setting", goals: [], steps: [] } })
    await pass()
    expect(page.sent("pace")).toEqual([])
    await page.answerSave()
    return page
  }

  test("waits for its cluster's first minute and for its save, and is then set up quickly", async () => {
    const page = await startSetup()
    expect(page.sent("pace").at(-1)).toEqual({ type: "pace", playing: true, speed: 1, setupSpeed: 30 })
    expect(browser.history.state).toEqual({ cluster: page.state().clusters[0]?.id })
    page.show({ scenarioRun: { status: "playing", goals: [], steps: [] } })
    await pass()
    expect(page.state().screen).toMatchObject({ type: "scenario", status: "open" })
  })

  test("that is refused leads to the course home, and saves nothing", async () => {
    const page = await startScenario()
    page.show({ refused: {} })
    await pass()
    expect(page.state()).toMatchObject({ screen: { type: "page" }, clusters: [] })
  })

  test("is handed to another tab during its setup, which does not end while this one is hidden", async () => {
    const page = await startSetup()
    browser.broadcastFromOtherTab({ type: "take-over", id: page.state().id })
    await pass()
    await page.answerSave()
    expect(page.state().screen).toMatchObject({ reason: "handedOver" })
  })

  test("is saved at once when it opens as an exam", async () => {
    const page = await startSetup()
    const saves = page.sent("save").length
    page.show({ exam: {}, scenarioRun: { status: "playing", goals: [], steps: [] } })
    expect(page.sent("save")).toHaveLength(saves + 1)
  })
})

test("a refused request for a link shows its reason", async () => {
  const page = await loadPage()
  page.share()
  await page.respond({
    type: "refused",
    id: (page.sent("share")[0] as ShareRequest).id,
    why: refused.why,
    shared: true,
  })
  expect(page.sharing.getState()).toMatchObject({ isOpen: true, shared: { refused: "bad" } })
})

test("a link that was requested with other choices is not shown", async () => {
  const page = await loadPage()
  page.share()
  page.share()
  const [earlier, later] = page.sent("share") as ShareRequest[]
  await page.respond({ type: "shared", id: earlier?.id, link: "earlier" })
  expect(page.sharing.getState().shared).toBeUndefined()
  await page.respond({ type: "shared", id: later?.id, link: "later" })
  expect(page.sharing.getState().shared?.link).toBe("later")
})

test("a reload of a student's cluster, which is not stored, opens the board", async () => {
  const page = await loadPage()
  await page.go({ type: "recording", id: "", source: { type: "file", text: "{}" }, title: "Ada" })
  await page.respond(booted, opened)
  expect(page.state().screen).toMatchObject({ type: "sandbox", cluster: "" })
  browser.unloadPage()
  expect((await loadPage()).state().screen).toMatchObject({ type: "page", page: { name: "class" } })
})

describe("after a hang", () => {
  test("the cluster resumes from its last save; also if its replay hangs again and again", async () => {
    const page = await loadPage()
    const { id } = page.state()
    await page.saveNow()
    const { screen } = page.state()
    for (const count of [1, 2, 3]) {
      await page.respond({ type: "replaced" }, { ...booted, until: 100 })
      expect(page.sent("open")).toHaveLength(count)
    }
    expect(page.state()).toMatchObject({ id, screen, notice: { say: "stoodStill" }, unopened: new Map() })
  })

  test("a saved cluster that has not booted yet is asked for again, until it opens", async () => {
    const page = await loadPage()
    await page.clusterStore.put(savedCluster("slow"))
    await page.go({ type: "cluster", id: "slow" })
    await page.respond({ type: "replaced" }, { type: "replaced" }, { type: "replaced" })
    expect(page.state().notice?.say).toBe("stalled")
    await page.respond(booted, opened)
    expect(page.state()).toMatchObject({ id: "slow", notice: undefined, unopened: new Map() })
  })

  test("a new cluster is asked for again", async () => {
    const page = await loadPage()
    await page.go({ type: "new-cluster", seed: 7, topology: {} })
    await page.respond({ type: "replaced" })
    expect(page.sent("boot").slice(1)).toMatchObject([{ seed: 7 }, { seed: 7 }])
  })

  test.each([
    ["its replay", [{ ...booted, until: 100 }]],
    ["its boot", []],
  ])("the class sheet stays open if a saved cluster hangs in %s", async (_, responses) => {
    browser.history.replaceState(null, "", "?grade")
    const page = await loadPage(savedCluster("slow"))
    await page.respond(...responses, { type: "replaced" })
    expect(page.state()).toMatchObject({ overlay: "grade", screen: { type: "page" }, notice: undefined })
    expect(page.sent("open")).toHaveLength(1)
  })

  test("a cluster below the class sheet restarts when the sheet closes", async () => {
    const page = await loadPage()
    await page.saveNow()
    await page.navigate({ overlay: "grade" })
    await page.respond({ type: "replaced" })
    expect([page.state().overlay, page.sent("open")]).toEqual(["grade", []])
    page.closeOverlay()
    await pass()
    expect(page.sent("open")).toHaveLength(1)
  })

  test("a request that needs no cluster is repeated once", async () => {
    const page = await loadPage()
    const listing = page.listFaults()
    await page.respond({ type: "replaced" })
    expect(page.sent("scenario/faults")).toHaveLength(2)
    await page.respond({ type: "replaced" })
    expect(await listing).toBeUndefined()
  })

  test("a file that was being read is abandoned for the previous cluster", async () => {
    const page = await loadPage()
    const { id } = page.state()
    await page.saveNow()
    await page.openFile("{}")
    await page.respond({ type: "replaced" }, booted, opened)
    expect([page.state().id, page.sent("open").at(-1)]).toMatchObject([id, { from: { type: "saved" } }])
  })

  test("a saved cluster that was waiting its turn opens", async () => {
    const page = await loadPage()
    await page.clusterStore.put(savedCluster("next"))
    await page.go({ type: "cluster", id: "next" })
    await page.respond({ type: "replaced" }, booted, opened)
    expect([page.state().id, await page.clusterStore.backups()]).toEqual(["next", []])
  })
})

describe("after a failure of the engine", () => {
  test.each([
    [[1e6, 30e6, 40e6], 30e6, 30e6 - 1, 1],
    [[20e6 + 1], 30e6, 20e6, 0],
    [[20e6], 30e6, 20e6, 1],
    [[], 5e6, 0, 0],
  ])("with inputs at %j, a restart goes from %d to %d and keeps %d", async (times, now, safeTime, kept) => {
    const page = await loadPage()
    const inputs = times.map((at) => ({ at }))
    for (const recording of [{}, { version: 1, inputs }]) page.restartBeforeFailure({ recording, now } as never)
    const text = JSON.stringify({ recording: { version: 1, inputs: inputs.slice(0, kept) }, now: safeTime })
    expect(page.sent("open")).toMatchObject([{ from: { text } }])
  })

  test("a restart keeps the start of an attempt", async () => {
    const page = await loadPage()
    const recording = { version: 1, inputs: [{ at: 60e6, body: { attempt: { startedAt: 1 } } }] }
    page.restartBeforeFailure({ recording, now: 61e6 } as never)
    expect(page.sent("open")).toMatchObject([{ from: { text: JSON.stringify({ recording, now: 60e6 }) } }])
  })

  test("a cluster that failed to boot restarts under its own ID", async () => {
    const page = await loadPage()
    const { id } = page.state()
    await page.go({ type: "new-cluster", seed: 2, topology: {} })
    await page.respond({ type: "failed", recording: { version: 1, inputs: [] }, now: 0, retry: page.sent("boot")[1] })
    page.restartBeforeFailure(page.world.getState().failed!)
    await page.respond(booted)
    expect([page.state().id === id, page.state().pending]).toEqual([false, undefined])
  })

  test("trying a download again continues the navigation", async () => {
    const page = await loadPage(savedCluster("a"))
    await page.respond({ type: "failed", message: "Failed to fetch", retry: page.sent("open")[0] })
    await page.tryAgain()
    await page.respond(booted, opened)
    expect(page.sent("open")).toHaveLength(2)
    expect(page.state().screen).toEqual({ type: "sandbox", status: "open", cluster: "a" })
  })

  test("trying again replays without comparing, and then plays", async () => {
    const page = await loadPage()
    await Promise.all([page.tryAgain(), page.answerSave({ hash: "h", outcomes: {} })])
    expect(page.sent("open")[0]).toHaveProperty("from.saved", savedCluster("").saved)
    await page.respond({ ...booted, until: 100 })
    expect(page.sent("pace")).toEqual([])
    await page.respond(opened)
    expect(page.sent("pace")).toMatchObject([{ playing: true }])
  })
})
