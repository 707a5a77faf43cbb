import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { FakeBrowser } from "../../cluster/fixtures/fake-browser.ts"

let browser: FakeBrowser
beforeEach(() => {
  vi.useFakeTimers()
  vi.stubGlobal("matchMedia", () => ({ matches: false }))
  browser = new FakeBrowser()
})
afterEach(() => void vi.useRealTimers())
vi.mock("../../cluster/engine/terminal-tabs.ts", () => ({ openTerminal: vi.fn<() => void>() }))

/** Closes the page, if one is open, and loads it again. No editor is mounted. */
async function loadPage() {
  browser.window.dispatchEvent(new Event("pagehide"))
  vi.resetModules()
  const modules = {
    ...(await import("../../cluster/engine/laptop-files.ts")),
    ...(await import("../../navigation/navigate.ts")),
    ...(await import("../../cluster/saving/current-cluster.ts")),
    ...(await import("../../cluster/engine/world.ts")),
    ...(await import("./draft.ts")),
    ...(await import("./files/actions.ts")),
    ...(await import("./keep-draft.ts")),
    ...(await import("./kept-text.ts")),
    ...(await import("./task.ts")),
  }
  modules.navigation.setState({ screen: { type: "sandbox", status: "open", cluster: "" } })
  modules.keepDraft()
  return {
    ...modules,
    open: (activity: string): void => modules.currentCluster.setState({ activity }),
    updateFiles: (changes: Parameters<typeof modules.mergeFiles>[1]): void =>
      modules.world.setState(({ files }) => ({ files: modules.mergeFiles(files, changes) })),
    texts: (): string[] => [modules.draft.getState().scratch, ...modules.draft.getState().tabs.map(({ text }) => text)],
  }
}
type Page = Awaited<ReturnType<typeof loadPage>>

test("each activity has its own text and tabs, and only the sandbox starts with the sample @medium", async () => {
  let page = await loadPage()
  page.open("lesson/pods")
  expect(page.texts()).toEqual([""])
  page.setDraftText("pod")
  page.openFile("/a", "file")
  page.open("scenario/dns")
  page.setDraftText("dns")
  page = await loadPage()
  expect(page.texts()).toEqual([expect.stringContaining("nginx")])
  page.open("lesson/pods")
  expect(page.texts()).toEqual(["pod", "file"])
  page.open("scenario/dns")
  expect(page.texts()).toEqual(["dns"])
})

test("saving keeps the files that another browser tab opened or edited", async () => {
  const tab = (path: string, text = "") => ({ path, text, base: "" })
  const page = await loadPage()
  page.draft.setState({ tabs: [tab("a"), tab("b"), tab("closed")] })
  vi.runOnlyPendingTimers()
  browser.localStorage.setItem(
    "orrery.editor-tabs",
    JSON.stringify([tab("a", "theirs"), tab("b"), tab("closed"), tab("new")]),
  )
  page.draft.setState({ tabs: [tab("a"), tab("b", "ours")] })
  expect((await loadPage()).draft.getState().tabs).toEqual([tab("a", "theirs"), tab("b", "ours"), tab("new")])
})

const places: Readonly<Record<string, (page: Page) => unknown>> = {
  "the scratch tab": (page) => page.showBuffer(undefined),
  "a file's tab": (page) => page.replaceFile("a.yaml", "given"),
  nano: (page) => page.editText("a.yaml", "given", { program: "nano" }),
}
const events: Readonly<Record<string, (page: Page) => unknown>> = {
  "an example": (page) => page.replaceDraft("example"),
  "a lesson's file": (page) => page.replaceFile("a.yaml", "given"),
  "an edit command": (page) => page.editText("b.yaml", ""),
  "another activity": (page) => page.open("lesson/pods"),
}

for (const [place, enter] of Object.entries(places))
  test.each(Object.entries(events))(
    `text typed in ${place} survives %s, more typing and a reload`,
    async (_, happen) => {
      const page = await loadPage()
      enter(page)
      page.setDraftText("mine")
      happen(page)
      page.setDraftText("later")
      expect((await loadPage()).texts()).toContain("mine")
    },
  )

test("a reload in vi shows a copy of the text, but saving or quitting leaves none", async () => {
  const page = await loadPage()
  for (const end of [page.saveTask, page.quitTask, undefined]) {
    page.editText("/tmp/a.yaml", "given\n", { program: "vim" })
    page.setDraftText(end ? "ended" : "mine")
    vi.runOnlyPendingTimers()
    end?.()
  }
  const copy = { path: "/home/learner/a-copy-1.yaml", text: "mine\n" }
  expect((await loadPage()).draft.getState()).toMatchObject({ ...copy, tabs: [{ ...copy, base: "" }] })
})

test("text that the user did not type gets no copy", async () => {
  const page = await loadPage()
  for (const example of ["first", "second"]) page.replaceDraft(example)
  expect(page.texts()).toEqual(["second"])
})

test("a saved file that a restart resets is kept in a copy", async () => {
  const page = await loadPage()
  page.openFile("/a", "mine")
  page.keepOpenFiles()
  for (const text of ["given", "changed by a command"]) page.updateFiles([{ path: "/a", text }])
  expect(page.texts().slice(1)).toEqual(["changed by a command", "mine"])
})

test("a reload returns to the active tab", async () => {
  const page = await loadPage()
  for (const path of ["/a", "/b", "/a"]) page.openFile(path, `text of ${path}`)
  expect((await loadPage()).draft.getState()).toMatchObject({ path: "/a", text: "text of /a" })
})

test("a restart resets only that lesson's manifests, and keeps the text of every attempt", async () => {
  const page = await loadPage()
  page.open("lesson/pods")
  page.restoreKeptText("lesson/dns/manifest/1", "other")
  for (const text of ["first", "second"]) {
    page.restoreKeptText("lesson/pods/manifest/1", text)
    page.resetManifests()
  }
  expect(page.allKeptTexts()).toEqual({
    "lesson/dns/manifest/1": "other",
    "lesson/pods/manifest/1/before-reset": "second",
  })
  expect(page.texts()).toContain("first")
})

test("a tab follows a file that is moved, with its unsaved text, but not one that is copied", async () => {
  const page = await loadPage()
  page.updateFiles([{ path: "/a", text: "saved" }])
  page.openFile("/a", "saved")
  page.setDraftText("mine")
  page.updateFiles([{ path: "/copy", text: "saved" }])
  page.updateFiles([
    { path: "/a", text: undefined },
    { path: "/app/b", text: "saved" },
  ])
  expect(page.draft.getState()).toMatchObject({ path: "/app/b", text: "mine", tabs: [{ path: "/app/b" }] })
})
