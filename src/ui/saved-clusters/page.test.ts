// Saving as a whole: each test loads the page's modules afresh, with a fake browser, engine and clock.
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest"
import { micros } from "../../core/base/time.ts"
import { firstLesson } from "../../teaching/lessons/content.ts"
import type { WorkerResponse } from "../../worker/protocol/protocol.ts"
import { latestProfile } from "../../worker/protocol/time.ts"
import type { World } from "../engine/world.ts"
import { FakeBrowser, savedCluster, withInputs } from "../fixtures/fake-browser.ts"
import { fakeDatabases } from "../fixtures/fake-databases.ts"
import { FakeEngine } from "../fixtures/fake-engine.ts"
import type { SavedCluster } from "./cluster-store.ts"

let browser: FakeBrowser
beforeEach(() => {
  vi.useFakeTimers()
  vi.doMock("idb-keyval", () => fakeDatabases.module)
  browser = new FakeBrowser()
})
afterEach(() => void vi.useRealTimers())

const pass = (millis = 0) => vi.advanceTimersByTimeAsync(millis)
const booted = { type: "booted", seed: 1, epochMicros: 0, engine: "e", kinds: [] }
const opened = { type: "opened", engine: "e", view: {} }
const refused = { type: "refused", why: { say: "problem", about: { problem: "bad" } }, unopened: true }

/** A page that has booted a new cluster, or is still opening the one that it claimed. */
async function loadPage(claimed?: SavedCluster) {
  vi.resetModules()
  const modules = {
    ...(await import("../../messages/catalogue.ts")),
    ...(await import("../engine/connection.ts")),
    ...(await import("../engine/world.ts")),
    ...(await import("../state/settings.ts")),
    ...(await import("./autosave.ts")),
    ...(await import("./claim.ts")),
    ...(await import("../state/page.ts")),
    ...(await import("./sandbox-cluster.ts")),
    ...(await import("./restart.ts")),
    ...(await import("./start-scenario.ts")),
    ...(await import("./state.ts")),
  }
  const engine = new FakeEngine()
  const page = {
    ...modules,
    state: () => modules.savedClusters.getState(),
    sent: (type: string) => engine.requests.filter((request) => request.type === type),
    show: (state: object): void => modules.world.setState(state as Partial<World>),
    async respond(...responses: readonly object[]): Promise<void> {
      for (const response of responses) engine.respond(response as WorkerResponse)
      await pass()
    },
    answerSave: (fields: object = {}): Promise<void> =>
      page.respond({ ...page.sent("save").at(-1), type: "saved", saved: savedCluster("", 1, fields).saved }),
    saveNow: (fields: object = {}): Promise<unknown> => Promise.all([modules.saved(), page.answerSave(fields)]),
  }
  page.openCatalogue()
  page.connect(engine.handle)
  await page.startAutosave(engine.handle, 1, Promise.resolve(claimed))
  if (!claimed) await page.respond(booted)
  return page
}

const timeline = (name: string, inputs: number) => ({ timeline: { branches: [{ id: 1, name, inputs }] } })

describe("a save is requested", () => {
  test.each([
    [400, { branch: 2 }],
    [400, timeline("renamed", 0)],
    [400, timeline("main", 1)],
    [15_000, timeline("main", 0)],
  ])("%d ms after %j, however time passes meanwhile", async (delay, change) => {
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

  test("after an input or a new moment, and once more for all inputs during that save", async () => {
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
    [{ exam: {}, failed: {} }, 2],
  ])("on hiding and showing the tab, and in between only for a working exam: %j", async (state, saves) => {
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
  test("goes to the cluster that was open when it was requested", async () => {
    const page = await loadPage()
    const { id } = page.state()
    void page.saved()
    await page.createCluster(2, {})
    await page.answerSave()
    expect(page.state().clusters).toMatchObject([{ id }])
    expect([...browser.locks]).toEqual([`orrery/${page.state().id}`])
  })

  test("is not stored while another cluster opens, which is saved when it has opened", async () => {
    const page = await loadPage()
    page.openText("{}")
    page.sendToScenario({ type: "play/hint", hint: 0 })
    browser.setHidden(true)
    expect(page.sent("save")).toEqual([])
    await page.saveNow()
    expect(page.state().clusters).toEqual([])
    const id = page.latestClusterId()
    await page.respond(booted, opened)
    await pass(400)
    await page.answerSave()
    expect(page.state().clusters).toMatchObject([{ id }])
    expect([...browser.locks]).toEqual([`orrery/${id}`])
  })

  test("that finds the storage full stays in localStorage until it is written or deleted", async () => {
    const page = await loadPage()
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
    for (const notice of [{ say: "linked", values: {} } as const, undefined, undefined]) {
      const page = await loadPage()
      page.savedClusters.setState({ notice })
      await page.saveNow()
      expect(page.state().notice?.say).not.toBe("evictable")
      page.showPage("course")
      notices.push(page.state().notice?.say)
      expect(page.state().isEvictable).toBe(say === "evictable")
    }
    expect(notices).toEqual(["linked", say, undefined])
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
  page.show({ end: 9, playing: true, ...state })
  browser.setHidden(true)
  page.show({ now: 1 })
  browser.window.dispatchEvent(new Event("pagehide"))
  expect(page.readLastPosition(page.state().id)).toMatchObject(position)
})

describe("opening", () => {
  test.each([true, false])(
    "the tab's own cluster restores playing: %s, and says nothing of a new engine",
    async (playing) => {
      if (!playing) localStorage.setItem("orrery.left/a", JSON.stringify({ branch: 1, now: 100, playing }))
      const page = await loadPage(savedCluster("a"))
      await page.respond(booted, { ...opened, engine: "old", differences: [] })
      expect(page.sent("pace")).toHaveLength(Number(playing))
      expect(page.state()).toMatchObject({ id: "a", notice: undefined, openingId: undefined })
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
    browser.location.hash = "#link"
    browser.window.dispatchEvent(new Event("hashchange"))
    await page.respond(booted, { ...opened, ...outcome })
    expect(page.state().notice).toMatchObject({ say, back })
    expect(page.state().id).not.toBe(back)
  })

  test("a link applies only the valid parts of its view", async () => {
    const page = await loadPage()
    for (const panel of ["objects", "browser", "editor", "details"]) {
      const view = { panel, selection: "Pod/a", hiddenNamespaces: ["a"] }
      await page.respond(
        { ...opened, view },
        { ...opened, view: { panel: "other", selection: "a".repeat(400), hiddenNamespaces: ["b", "c".repeat(100)] } },
      )
      expect(page.settings.getState()).toMatchObject({ selection: "Pod/a", hiddenNamespaces: ["a"] })
      expect(page.settings.getState().openTabs.at(-1)).toBe(panel)
    }
  })

  test("a damaged save turns it into a backup, and starts a new cluster", async () => {
    const page = await loadPage(savedCluster("a"))
    await page.respond(refused)
    expect(page.state().notice?.say).toBe("damaged")
    expect(await page.clusterStore.backups()).toMatchObject([{ key: "damaged/a" }])
    expect(page.sent("boot")).toHaveLength(1)
  })

  test("a bad link falls back to the tab's cluster, and a bad file leaves that open", async () => {
    browser.location.hash = "#bad"
    const page = await loadPage(savedCluster("a"))
    await page.respond(refused)
    await page.respond(booted, opened)
    page.openText("bad")
    await page.respond(refused)
    expect(page.sent("open")).toMatchObject(["link", "saved", "file"].map((type) => ({ from: { type } })))
    expect(page.state()).toMatchObject({ id: "a", notice: { say: "unreadable" } })
    expect(await page.clusterStore.backups()).toEqual([])
  })

  test("a saved cluster fails if it is missing or another tab has it", async () => {
    const page = await loadPage()
    const id = "saved"
    await page.clusterStore.put(savedCluster(id))
    browser.locks.add(`orrery/${id}`)
    expect([await page.switchToCluster("missing"), await page.switchToCluster(id), page.state().openingId]).toEqual([
      false,
      false,
      undefined,
    ])
    browser.locks.clear()
    page.saveLastPosition(id, { branch: 1, now: micros(150), playing: true, isAtEnd: true })
    expect(await page.switchToCluster(id)).toBe(true)
    expect(page.sent("open")).toMatchObject([{ from: { saved: { now: 150 }, snapshotKey: id } }])
  })
})

describe("a scenario", () => {
  const options = {
    activity: "lesson/pods",
    seed: 1,
    cluster: { nodes: 9 },
    start: { type: "play/start", script: {} },
  } as const

  test("reuses only the page's first cluster, untouched and with the same topology", async () => {
    const page = await loadPage()
    const topology = { profile: latestProfile }
    expect([page.canReuseCluster(topology), page.canReuseCluster({ ...topology, nodes: 9 })]).toEqual([true, false])
    for (const state of [{ moments: [{}] }, { moments: [], ...timeline("main", 1) }]) {
      page.show(state)
      expect(page.canReuseCluster(topology)).toBe(false)
    }
    page.show(timeline("main", 0))
    await page.createCluster(1, {})
    expect(page.canReuseCluster(topology)).toBe(false)
  })

  test.each([
    [{ scenarioRun: { status: "playing" } }, true],
    [{ scenarioRun: undefined, refused: {} }, false],
  ])("waits for its cluster's first minute, and is set up quickly until %j", async (end, hasStarted) => {
    const page = await loadPage()
    page.show({ now: 5, skipping: false })
    const starting = page.startScenario(options)
    await pass()
    expect(page.sent("boot").at(-1)).toMatchObject({ start: { resume: false } })
    await page.respond({ ...booted })
    for (const skipping of [true, false]) {
      page.show({ now: 1, skipping, scenarioRun: { status: "setting" } })
      await pass()
      expect(page.state().isAwaitingStart).toBe(skipping)
    }
    expect(page.sent("pace")).toMatchObject([{ speed: 30 }])
    page.show(end)
    expect(await starting).toBe(hasStarted)
    expect(page.sent("pace").at(-1)).toMatchObject({ speed: 1 })
  })

  test("gives way to a later one", async () => {
    const page = await loadPage()
    const first = page.startScenario(options)
    await pass()
    void page.startScenario({ ...options })
    await pass()
    await page.respond({ ...booted })
    expect([await first, page.state().isAwaitingStart, page.sent("save")]).toEqual([false, true, []])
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

test("the sandbox opens its own latest cluster that is free, and never a lesson's", async () => {
  const page = await loadPage()
  const started = (script: object): object => withInputs({ type: "play/start", script })
  await page.clusterStore.put(savedCluster("with a fault", 1, started({ title: "Faults" })))
  await page.clusterStore.put(savedCluster("in another tab", 2))
  await page.clusterStore.put(savedCluster("released lesson", 3, started({ title: "Pods", goals: [] })))
  browser.locks.add("orrery/in another tab")
  await page.createCluster(1, {}, { activity: "lesson/pods" })
  for (const responses of [[booted, opened], []]) {
    const opening = page.openSandboxCluster(() => true)
    await pass()
    await Promise.all([opening, page.answerSave()])
    await page.respond(...responses)
    expect(page.state()).toMatchObject({ id: "with a fault", activity: "sandbox", notice: { say: "sandboxBusy" } })
    expect(page.sent("open")).toHaveLength(1)
  }
  await page.createCluster(1, {}, { activity: "lesson/services" })
  expect(page.state().notice).toBeUndefined()
})

test("an embed that is still restoring a cluster counts it as open", async () => {
  vi.doMock("../state/is-embedded.ts", () => ({ isEmbedded: true }))
  onTestFinished(() => vi.doUnmock("../state/is-embedded.ts"))
  const page = await loadPage()
  page.show({ booted: undefined })
  page.savedClusters.setState({ id: "restored" })
  expect([await page.openSavedCluster("restored"), await page.openSavedCluster("other")]).toEqual([true, false])
})

test("a cluster that is opened as the replay of another ends gets its own ID", async () => {
  const page = await loadPage(savedCluster("first"))
  await page.clusterStore.put(savedCluster("second"))
  await page.respond(booted)
  await page.openSavedCluster("second")
  await page.respond(opened, booted, opened)
  expect(page.state()).toMatchObject({ id: "second", openingId: undefined })
})

describe("while a saved cluster is being read from storage", () => {
  async function pageThatReads() {
    const page = await loadPage()
    await page.saveNow()
    const { id: sandbox } = page.state()
    await page.clusterStore.put({ ...savedCluster("lesson"), activity: "lesson/pods" })
    return { page, sandbox, reading: page.openSavedCluster("lesson") }
  }

  test("it counts as the latest one", async () => {
    const { page, sandbox, reading } = await pageThatReads()
    expect(page.latestClusterId()).toBe("lesson")
    browser.locks.add("orrery/lesson")
    expect([await reading, page.latestClusterId()]).toEqual([false, sandbox])
  })

  test("a return to the open cluster ends in that cluster", async () => {
    const { page, sandbox, reading } = await pageThatReads()
    const returning = page.openSavedCluster(sandbox)
    await reading
    await page.respond(booted)
    expect(await returning).toBe(true)
    await page.respond(opened, booted, opened)
    expect(page.sent("open").at(-1)).toMatchObject({ from: { snapshotKey: sandbox } })
    expect(page.state()).toMatchObject({ id: sandbox, openingId: undefined })
    expect([...browser.locks]).toEqual([`orrery/${sandbox}`])
  })

  test("a return to the open cluster succeeds if another tab has the saved one", async () => {
    const { page, sandbox, reading } = await pageThatReads()
    browser.locks.add("orrery/lesson")
    const results = [reading, page.openSavedCluster("lesson"), page.openSavedCluster(sandbox)]
    expect(await Promise.all(results)).toEqual([false, false, true])
    expect(page.sent("open")).toEqual([])
  })

  test("if it is damaged, the cluster that is requested next keeps its data and its ID", async () => {
    const { page } = await pageThatReads()
    await page.clusterStore.put(savedCluster("healthy"))
    void page.openSavedCluster("healthy")
    await pass()
    await page.respond(refused)
    await page.respond(booted, opened)
    expect(page.state().id).toBe("healthy")
    expect(await page.clusterStore.find("healthy")).toBeDefined()
    expect(await page.clusterStore.find("lesson")).toBeUndefined()
  })

  test("a failed download does not hold back the cluster that is requested next", async () => {
    const { page, sandbox } = await pageThatReads()
    await page.clusterStore.put(savedCluster("next"))
    const next = page.openSavedCluster("next")
    await pass()
    await page.respond({ type: "failed", message: "Failed to fetch", retry: page.sent("open")[0] })
    expect([page.state().id, await next]).toEqual([sandbox, true])
  })

  test("no scenario reuses the open cluster", async () => {
    const { page, reading } = await pageThatReads()
    browser.locks.add("orrery/lesson")
    expect(page.canReuseCluster({ profile: latestProfile })).toBe(false)
    await reading
    expect(page.canReuseCluster({ profile: latestProfile })).toBe(true)
  })

  test("a new cluster is not replaced by it", async () => {
    const { page, reading } = await pageThatReads()
    await Promise.all([reading, page.createCluster(2, {}, { activity: "lesson/services" })])
    await page.respond(booted, booted)
    expect(page.state()).toMatchObject({ activity: "lesson/services", openingId: undefined })
    expect([...browser.locks]).toEqual([`orrery/${page.state().id}`])
  })
})

test("a return to the sandbox while a lesson's new cluster waits for its lock ends in the sandbox", async () => {
  const page = await loadPage()
  await page.saveNow()
  const { id } = page.state()
  await Promise.all([page.openSandboxCluster(), page.createCluster(2, {}, { activity: "lesson/pods" })])
  await page.respond(booted, booted, opened)
  expect(page.state()).toMatchObject({ id, activity: "sandbox", notice: undefined })
})
