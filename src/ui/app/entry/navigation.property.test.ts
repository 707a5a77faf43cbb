// Plays random clicks, links, reloads, Back and Forward against an engine that answers late.
import * as fc from "fast-check"
import { afterEach, expect, test, vi } from "vitest"
import { caseCount } from "../../../dev/testing/case-count.ts"
import { bundlePath } from "../../../teaching/lessons/content.ts"
import { handleLessonRequest } from "../../../worker/session/lesson-reader.ts"
import { FakeBrowser, savedCluster } from "../../cluster/fixtures/fake-browser.ts"
import { fakeDatabases } from "../../cluster/fixtures/fake-databases.ts"
import { originOf, SlowEngine } from "../../cluster/fixtures/slow-engine.ts"
import type { SavedCluster } from "../../cluster/saving/cluster-store.ts"
import { textAt } from "../../../core/base/json-path.ts"

const lessons = ["pods", "services"]
const catalog = { courses: [{ lessons: lessons.map((id) => ({ id, folder: id, title: id })) }], drills: [] }
const lessonText = (id: string) =>
  `---\nid: ${id}\ntitle: ${id}\nsummary: A lesson.\nminutes: 1\n---\n\n:::run{until="true"}\nWatch.\n:::\n`

async function loadSiteData(path: string) {
  const lesson = lessons.find((id) => path === bundlePath(id))
  if (lesson === undefined) return catalog
  // A slow download.
  await new Promise((resolve) => setTimeout(resolve, 300))
  return { "lesson.md": lessonText(lesson) }
}

afterEach(() => void vi.useRealTimers())

async function pass(millis = 0) {
  await vi.dynamicImportSettled()
  await vi.advanceTimersByTimeAsync(millis)
}

/** Starts the site, and returns what a user can do on it. */
async function startPage() {
  const { navigate } = await import("../../navigation/navigate.ts")
  const { recordingFrom } = await import("../../navigation/destination.ts")
  const links = await import("../../navigation/links.ts")
  await import("../../learning/lesson/runner/route.ts")
  void (await import("./start-site.ts")).startSite()
  return {
    home: links.openCourseHome,
    sandbox: links.openSandbox,
    lesson: links.openLesson,
    saved: links.openCluster,
    file: (text: string) => void navigate(recordingFrom({ type: "file", text })),
    create: (origin: string) => void navigate({ type: "new-cluster", seed: 1, topology: { origin } }),
  }
}

async function loadPage() {
  vi.clearAllTimers()
  vi.resetModules()
  const { openCatalogue } = await import("../../../messages/catalogue.ts")
  const { connect, run } = await import("../../cluster/engine/connection.ts")
  const { world } = await import("../../cluster/engine/world.ts")
  const engine = new SlowEngine()
  openCatalogue()
  connect({
    ...engine.handle,
    send: (request) =>
      request.type === "lesson/read" ? engine.respond(handleLessonRequest(request)) : engine.handle.send(request),
  })
  const runningLesson = () =>
    textAt(
      engine.cluster?.inputs.find(({ type }) => type === "play/start"),
      "script",
      "lesson",
    )
  /** The engine handles a request, and the page gets a frame. */
  async function answer() {
    const hasWorked = engine.step()
    const scenarioRun = runningLesson() ? { isOfLesson: true, status: "playing", goals: [], marks: [] } : undefined
    const timeline = { branches: [{ id: 1, inputs: engine.cluster?.inputs.length }] }
    if (hasWorked && engine.cluster)
      world.setState({
        branch: 1,
        now: 100,
        end: 100,
        hosts: new Map([["node-1", {}]]),
        timeline,
        scenarioRun,
      } as never)
    await pass()
    return hasWorked
  }
  async function settle() {
    for (let idle = 0; idle < 3;) {
      idle = (await answer()) ? 0 : idle + 1
      if (idle > 0) await pass(500)
    }
  }
  return { ...(await startPage()), engine, run, runningLesson, answer, settle }
}

const action = fc.record({
  type: fc.constantFrom(
    ...(["link", "cut link", "file", "cut file", "saved", "create", "lesson", "sandbox", "home"] as const),
    ...(["back", "forward", "reload", "command"] as const),
  ),
  which: fc.nat(1),
  /** What happens before the user's next action. */
  delay: fc.constantFrom("none", "storage", "download", "replay", "one answer", "two answers", "everything"),
})

/** The second link is refused after the cluster of the first has gained a command. */
const commandBetweenLinks = [
  { type: "link", which: 0, delay: "storage" },
  { type: "cut link", which: 0, delay: "two answers" },
  { type: "command", which: 0, delay: "replay" },
] as const

/** What the user has asked for last. Whatever it leaves out may be anything. */
interface Expected {
  readonly origin?: string
  readonly lesson?: string
  readonly search?: string
}

test("no cluster is saved under another's ID, no command is lost, and the last request wins @medium", async () => {
  vi.useFakeTimers()
  vi.doMock("../../platform/site-data.ts", () => ({ loadSiteData }))
  const writes: [string, SavedCluster][] = []
  const set: typeof fakeDatabases.module.set = (key, value, database) => {
    writes.push([key, value as SavedCluster])
    return fakeDatabases.module.set(key, value, database)
  }
  vi.doMock("../../platform/key-value.ts", () => ({ ...fakeDatabases.module, set }))

  function expectedAt(url: URL, state: unknown, otherwise: Expected): Expected {
    if (url.hash !== "") return url.hash.startsWith("#cut") ? otherwise : { origin: url.hash.slice(1) }
    const lesson = url.searchParams.get("lesson")
    if (lesson !== null) return { lesson, search: url.search }
    const sandbox = writes.find(([id]) => id === textAt(state as never, "sandbox"))
    if (sandbox) return { origin: originOf(sandbox[1].saved), search: "" }
    return url.search === "" ? {} : { search: url.search }
  }

  const property = fc.asyncProperty(fc.array(action, { minLength: 2, maxLength: 20, size: "max" }), async (actions) => {
    const browser = new FakeBrowser()
    writes.length = 0
    localStorage.setItem("orrery.been-here", "yes")
    for (const id of ["saved-0", "saved-1"])
      await set(id, savedCluster(id, 1, { topology: { origin: id } }), fakeDatabases.module.createStore("orrery"))
    let page = await loadPage()
    let expected: Expected = {}
    const commands = new Set<string>()

    async function settleAndCheck() {
      await page.settle()
      const first = new Map(writes.toReversed())
      for (const [id, { saved }] of writes) {
        expect(originOf(saved), `the cluster that was saved as ${id}`).toBe(originOf(first.get(id)!.saved))
      }
      for (const line of page.engine.recorded) commands.add(line)
      for (const line of commands) expect(JSON.stringify([...new Map(writes)])).toContain(`"${line}"`)
      const { search, hash } = browser.location
      const shown = { origin: page.engine.cluster?.origin, lesson: page.runningLesson(), search, hash }
      expect(shown, "what the user asked for last").toMatchObject({ ...expected, hash: "" })
      // The course home can be reached before any cluster has opened.
      expect(browser.locks.size, "the locks that the tab holds").toBe(page.engine.cluster ? 1 : 0)
    }

    for (const [index, { type, which, delay }] of actions.entries()) {
      const name = type === "saved" ? `saved-${which}` : `${type.replace(" ", "-")}-${index}`
      switch (type) {
        case "link":
        case "cut link":
          browser.history.enterFragment(`#${name}`)
          if (type === "link") expected = { origin: name }
          break
        case "cut file":
          page.file(name)
          break
        case "file":
        case "saved":
        case "create":
          page[type](name)
          expected = { origin: name }
          break
        case "lesson":
          page.lesson(lessons[which]!)
          expected = { lesson: lessons[which]!, search: `?lesson=${lessons[which]}` }
          break
        case "sandbox":
        case "home":
          page[type]()
          expected = type === "home" ? { search: "?page=course" } : { search: "", lesson: "" }
          break
        case "back":
        case "forward": {
          const entry = browser.history.go(type === "back" ? -1 : 1)
          if (entry) expected = expectedAt(entry.url, entry.state, expected)
          break
        }
        case "reload":
          await pass()
          browser.unloadPage()
          expected = expectedAt(browser.location, browser.history.state, {})
          page = await loadPage()
          break
        case "command":
          void page.run(name)
      }
      if (delay === "replay") page.engine.endReplay()
      if (delay !== "none") await pass(delay === "download" ? 500 : 0)
      if (delay === "one answer" || delay === "two answers") await page.answer()
      if (delay === "two answers") await page.answer()
      if (delay === "everything") await settleAndCheck()
    }
    await settleAndCheck()
  })
  await fc.assert(property, {
    numRuns: caseCount(500, 25),
    plugins: [fc.unbiased()],
    examples: [[[...commandBetweenLinks]]],
  })
})
