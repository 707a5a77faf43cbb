import { expect, test } from "vitest"
import { FakePage } from "../../../../worker/fixtures/page.ts"
import { draft, replaceDraft, showBuffer, setDraftText } from "../draft.ts"
import { closeFile, openFile } from "./actions.ts"
import { resolvePath, saveCommand } from "./paths.ts"
import { parseTabs } from "./tab.ts"
import { mergeFiles } from "../../../cluster/engine/laptop-files.ts"
import { world } from "../../../cluster/engine/world.ts"

const updateFiles = (changes: Parameters<typeof mergeFiles>[1]) =>
  world.setState(({ files }) => ({ files: mergeFiles(files, changes) }))

test("a save writes the exact text under any name while paused, and replays after a rewind @slow", async () => {
  const page = await new FakePage(1).boot()
  const start = await page.frame()
  const files = [
    { path: "/home/learner/-a b/it's $(date) *.yaml", text: "größer: $HOME\r\nno newline" },
    { path: "/tmp/empty", text: "" },
  ]
  for (const { path, text } of files)
    page.send({ type: "run", run: path, line: saveCommand(path), stdin: text, follow: false })
  const saved = await page.frame()
  expect(saved.files).toEqual(files)
  expect((await page.frame()).files).toEqual([])
  page.send({ type: "seek", at: start.now })
  expect((await page.frame()).files).toEqual(files.map(({ path }) => ({ path, text: undefined })))
  page.send({ type: "seek", at: saved.now })
  expect((await page.frame()).files).toEqual(files)
})

test("a tab follows its file until it is edited, and never loses the edits", () => {
  const path = "/tmp/web.yaml"
  openFile(path, "one")
  updateFiles([{ path, text: "two" }])
  expect(draft.getState().text).toBe("two")
  setDraftText("mine")
  updateFiles([{ path, text: "three" }])
  updateFiles([{ path, text: undefined }])
  replaceDraft("example")
  showBuffer(path)
  expect(draft.getState().text).toBe("mine")
  closeFile(path)
  expect(draft.getState()).toMatchObject({ text: "example", tabs: [] })
})

test.each([
  ["~/a//b/../web.yaml", "/home/learner/a/web.yaml"],
  ["/tmp/./x", "/tmp/x"],
  ["", undefined],
  ["folder/", undefined],
  ["..", undefined],
])("the name %j is the path %s", (name, path) => expect(resolvePath(name)).toBe(path))

test.each([null, "{", "{}", '[null, {"path": 1}]'])("damaged stored tabs are ignored: %s", (stored) => {
  expect(parseTabs(stored)).toEqual([])
})
