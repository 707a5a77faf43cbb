import { expect, test } from "vitest"
import { noProgress } from "../../../teaching/lessons/progress.ts"
import type { SavedCluster } from "../../saved-clusters/cluster-store.ts"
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
  [JSON.stringify(noProgress), /progress file/],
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
