import { expect, test } from "vitest"
import { noProgress } from "../../teaching/lessons/progress.ts"
import { lessonRecord, runRecord, saveOf } from "../../worker/fixtures/written-work.ts"
import type { HandedInCluster } from "../../worker/protocol/class-sheet.ts"
import { mergeWork, withoutResent, type StoredWork } from "./merge-work.ts"
import { emptyReceipt, hasOtherProgress, missingClusters, receiptAfter } from "./receipt.ts"

const save = (lines: string, id = "a"): HandedInCluster => ({ id, saved: saveOf(lines) })
const work = (...clusters: readonly HandedInCluster[]): StoredWork => ({ progress: noProgress, runs: [], clusters })
const inLesson = (name: string): StoredWork => ({
  ...work(),
  progress: { ...noProgress, journeys: { [name]: lessonRecord() } },
})

test.each([
  ["replaces the one that it continues", save("xyz"), [save("xyz")]],
  ["is dropped if it is older", save("x"), [save("xy")]],
  ["comes first if it went on differently", save("xz"), [save("xz"), save("xy")]],
  ["leaves other clusters alone", save("xyz", "b"), [save("xy"), save("xyz", "b")]],
])("a save that is sent %s", (_, sent, clusters) => {
  expect(mergeWork(work(save("xy")), work(sent)).clusters).toEqual(clusters)
})

test("the latest of a cluster's different saves stays first when other work arrives", () => {
  const stored = work(save("new"), save("old"))
  expect(mergeWork(stored, work()).clusters).toEqual(stored.clusters)
})

test("a cluster keeps its latest ten different saves", () => {
  const saves = Array.from("abcdefghijkl", (line) => save(line))
  expect(saves.map((each) => work(each)).reduce(mergeWork).clusters).toEqual(saves.slice(2).toReversed())
})

test("progress and attempts that a browser has forgotten stay stored", () => {
  const [first, second] = [runRecord(), runRecord({ startedAt: 200 })]
  expect(mergeWork({ ...inLesson("pods"), runs: [first] }, { ...inLesson("dns"), runs: [second] })).toMatchObject({
    progress: { journeys: { pods: {}, dns: {} } },
    runs: [first, second],
  })
})

test("only a doubted save that is sent again is left out", () => {
  const kept = [save("z"), save("x", "b"), save("x", "c")]
  expect(withoutResent(work(save("x"), ...kept), work(save("xy"), save("xy", "b")), new Set(["a", "c"]))).toEqual(
    work(...kept),
  )
})

test("a receipt notices the loss of a cluster's latest save, and other progress", () => {
  const stored = work(save("new"), save("old"), save("x", "b"))
  const receipt = receiptAfter(
    receiptAfter(emptyReceipt, stored, stored, new Set()),
    stored,
    work(save("new")),
    new Set(),
  )
  const files = [stored, work(save("new")), work(save("old"), save("x", "b"))]
  expect(files.map((file) => [...missingClusters(file, receipt)])).toEqual([[], ["b"], ["a"]])
  const others = [work(), inLesson("pods"), { ...stored, runs: [runRecord()] }]
  expect(others.map((file) => hasOtherProgress(file, receipt))).toEqual([false, true, true])
  expect(hasOtherProgress(stored, emptyReceipt)).toBe(false)
})

test("a receipt lists a lesson's cluster only while it is in use or missing", () => {
  const clusters = ["a", "abandoned", "lost"].map((id) => ({ id, digest: "", isOfLesson: true }))
  expect(receiptAfter({ clusters }, work(), inLesson("pods"), new Set(["lost"])).clusters).toMatchObject([
    { id: "a" },
    { id: "lost" },
  ])
})
