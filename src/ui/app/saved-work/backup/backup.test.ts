import { expect, test } from "vitest"
import { noProgress } from "../../../../teaching/lessons/progress.ts"
import type { SavedCluster } from "../../../cluster/saving/cluster-store.ts"
import { backupHeader, readBackup } from "./format.ts"
import { mergeClusters, mergeEditor } from "./merge.ts"

const cluster = (id: string, ...lines: readonly string[]): SavedCluster =>
  ({
    id,
    keptAt: 1,
    saved: { now: 1, epochMicros: 0, branches: [{ id: 1, inputs: lines.map((line) => ({ body: { line } })) }] },
  }) as unknown as SavedCluster
const tab = (path: string, text: string) => ({ path, text, base: "" })
const contents = {
  clusters: [cluster("a", "echo 日本語")],
  progress: noProgress,
  imports: [],
  editor: { scratch: "007\r\n", tabs: [tab("/a", "=1+1")] },
  editors: [],
  keptTexts: [],
  drafts: [],
  queries: [],
  attempts: {},
  quiz: null,
  settings: { theme: "dark" },
  taskMarks: [],
  history: { laptop: ["ls"], node: [] },
}
const file = (change: object = {}): string => JSON.stringify({ ...backupHeader, ...contents, ...change })

test("reads a backup whole, also with a byte order mark", () => {
  expect(readBackup(`\ufeff${file()}\r\n`)).toEqual({ ok: true, value: { contents, skipped: [] } })
})

test.each([
  ["", /empty/],
  ["kind: Pod", /not JSON/],
  [file().slice(0, 100), /incomplete or damaged/],
  ["null", /not an Orrery backup/],
  ['{"topology": {}}', /single cluster/],
  [file({ version: 2 }), /newer release/],
])("rejects a bad file and says why (%#)", (text, error) => {
  expect(readBackup(text)).toEqual({ ok: false, error: expect.stringMatching(error) })
})

test("skips and names damaged entries", () => {
  const imports = [{ key: "lesson:a", position: 1, files: {}, lesson: { id: "a" } }]
  expect(readBackup(file({ clusters: [null, ...contents.clusters], imports, progress: 3 }))).toEqual({
    ok: true,
    value: { contents, skipped: ["progress", "clusters[0]", "imports[0]"] },
  })
})

test.each([1e30, -1e30])("skips a cluster whose time of saving is not a date (%d)", (keptAt) => {
  expect(readBackup(file({ clusters: [{ ...cluster("b"), keptAt }, ...contents.clusters] }))).toEqual({
    ok: true,
    value: { contents, skipped: ["clusters[0]"] },
  })
})

test("adds only clusters with work that the browser lacks, and never twice", () => {
  const own = [cluster("continued", "x", "y"), cluster("diverged", "x", "y")]
  const backup = [cluster("continued", "x"), cluster("diverged", "x", "z"), cluster("new")]
  const { added, ids } = mergeClusters(own, backup)
  expect(added).toEqual([cluster("diverged-1", "x", "z"), cluster("new")])
  expect(mergeClusters([...own, ...added], backup)).toEqual({ added: [], ids })
})

test("keeps the editor's texts, and adds the backup's as copies once", () => {
  const isBlank = (text: string): boolean => text === ""
  const backup = { scratch: "old", tabs: [tab("/a.yaml", "old a"), tab("/b", "b")] }
  const merged = mergeEditor({ scratch: "new", tabs: [tab("/a.yaml", "new a")] }, backup, isBlank)
  expect([merged.scratch, ...merged.tabs.map(({ text }) => text)]).toEqual(["new", "new a", "old a", "b", "old"])
  expect(mergeEditor(merged, backup, isBlank)).toEqual(merged)
  expect(mergeEditor({ scratch: "", tabs: [] }, backup, isBlank)).toEqual(backup)
})

test.each([
  [{ version: 0 }, { error: "it has no valid version" }],
  [{ clusters: {} }, { value: { skipped: ["clusters"] } }],
  [{ clusters: [{ ...cluster("a"), saved: null }] }, { value: { skipped: ["clusters[0]"] } }],
  [{ editor: { tabs: [1] } }, { value: { skipped: ["editor.scratch", "editor.tabs[0]"] } }],
  [{ drafts: [1], settings: [], taskMarks: [1] }, { value: { skipped: ["drafts[0]", "settings", "taskMarks[0]"] } }],
  [{ history: { laptop: [1], node: ["ls", 1] } }, { value: { skipped: ["history.laptop[0]", "history.node[1]"] } }],
  [{ progress: { ...noProgress, a: 1 } }, { value: { skipped: ["progress.a: unknown field"] } }],
  [{ imports: [{ key: "a", position: 0, files: {}, syllabus: { weeks: [] }, newer: 1 }] }, { value: { skipped: [] } }],
])("reads a backup with %j as %j", (change, expected) => {
  expect(readBackup(file(change))).toMatchObject(expected)
})

test("a cluster with a further input or branch is added under the next free ID", () => {
  const own = cluster("a", "x")
  const branches = own.saved.branches.flatMap((main) => [main, { ...main, id: 2 }])
  const { added } = mergeClusters([own], [cluster("a", "x", "y"), { ...own, saved: { ...own.saved, branches } }])
  expect(added.map(({ id }) => id)).toEqual(["a-1", "a-2"])
})

test.each(["placeholder", "own"])("a backup's text %j adds no copy", (scratch) => {
  const own = { scratch: "own", tabs: [] }
  expect(mergeEditor(own, { scratch, tabs: [] }, (text) => text === "placeholder")).toEqual(own)
})
