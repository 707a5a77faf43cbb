import { beforeEach, expect, test, vi } from "vitest"
import { micros } from "../../../../core/base/time.ts"
import { noProgress } from "../../../../teaching/lessons/progress.ts"
import { notStarted, progressStore } from "../../../learning/course/progress.ts"
import { markTasks } from "../../../learning/scenario/task-marks.ts"
import { FakeBrowser, savedCluster, withInputs } from "../../../cluster/fixtures/fake-browser.ts"
import { fakeDatabases } from "../../../cluster/fixtures/fake-databases.ts"
import { download } from "../../../platform/download.ts"
import { openFileText, restoreBackup } from "../open-file.ts"
import { downloadBackup } from "./download.ts"
import { backupHeader } from "./format.ts"
import { noteExamClocks } from "../../../learning/scenario/attempts/exam-clocks.ts"
import { setStudent } from "../../../learning/course/student.ts"
import { library } from "../../../learning/course/library.ts"
import { clusterStore, savedClusters } from "../../../cluster/saving/cluster-list.ts"
import { saveLastPosition } from "../../../cluster/saving/last-position.ts"
import { type Router, setRouter } from "../../../navigation/navigate.ts"
import { type Notice, shownNotice } from "../../../cluster/saving/notices.ts"
import { currentCluster } from "../../../cluster/saving/current-cluster.ts"

vi.mock(
  "../../../platform/key-value.ts",
  async () => (await import("../../../cluster/fixtures/fake-databases.ts")).fakeDatabases.module,
)
vi.mock("../../../platform/download.ts")
// The open cluster is "a". It reaches the store only when it is saved.
vi.mock("../../../cluster/saving/save.ts", () => ({
  saveCluster: () => clusterStore.put(savedCluster("a", 9)),
  savesEnd: vi.fn(),
}))

const open = vi.fn<Router["open"]>(() => new Promise(() => undefined))
setRouter({ open, recover: (error) => Promise.reject(error) })

let browser: FakeBrowser
beforeEach(() => {
  browser = new FakeBrowser()
  progressStore.setState(noProgress, true)
  currentCluster.setState({ id: "a" })
})

async function restore(fields: object): Promise<Notice | undefined> {
  const empty = {
    clusters: [],
    progress: noProgress,
    imports: [],
    editor: { scratch: "", tabs: [] },
    settings: {},
    taskMarks: [],
    history: { laptop: [], node: [] },
  }
  await openFileText(JSON.stringify({ ...backupHeader, ...empty, ...fields }, null, 2))
  return shownNotice.getState()
}

async function downloaded(): Promise<unknown> {
  await downloadBackup()
  return vi.mocked(download).mock.lastCall?.[1]
}

const lessonIn = (cluster: string) => ({ ...noProgress, journeys: { pods: { ...notStarted, cluster } } })

test("what is restored is in the next backup, and follows a cluster that got another ID", async () => {
  markTasks("own", { flagged: ["mine"] })
  const same = {
    student: "Zoë",
    attempts: { '["quiz","zoë"]': 2 },
    path: "ckad",
    editor: { scratch: "text", tabs: [] },
    editors: [{ activity: "lesson/pods", scratch: "pod", tabs: [] }],
    keptTexts: [{ name: "lesson/pods/answer", text: "3" }],
    settings: { theme: "dark" },
    drafts: [{ scenario: "kind: Scenario", solution: "", manifests: {} }],
    imports: [{ key: "syllabus", position: 1, files: {}, syllabus: { weeks: [] } }],
    history: { laptop: ["ls"], node: ["ps"] },
  }
  const taskMarks = ["a", "own"].map((cluster) => ({ cluster, flagged: ["theirs"] }))
  const clusters = [savedCluster("a", 1, withInputs({ type: "other" }))]
  expect(await restore({ ...same, clusters, taskMarks, progress: lessonIn("a") })).toMatchObject({
    say: "restored",
    values: { added: "1" },
  })
  expect(savedClusters.getState().clusters).toHaveLength(2)
  expect(await downloaded()).toMatchObject({
    ...backupHeader,
    ...same,
    clusters: [{ id: "a" }, { id: "a-1" }],
    progress: lessonIn("a-1"),
    taskMarks: [
      { cluster: "a-1", flagged: ["theirs"] },
      { cluster: "own", flagged: ["mine"] },
    ],
  })
})

test("a backup has the open cluster as it is now, and the others where their tabs closed", async () => {
  await clusterStore.put(savedCluster("b"))
  for (const id of ["a", "b"]) saveLastPosition(id, { branch: 1, now: micros(50), playing: false, isAtEnd: false })
  expect(await downloaded()).toMatchObject({ clusters: [{ saved: { now: 100 } }, { saved: { now: 50 } }] })
})

test.each([
  [{ version: 2 }, { say: "backupUnreadable" }],
  [{ clusters: [1] }, { say: "partlyRestored" }],
  [{ clusters: [1, 2, 3] }, { values: { parts: "clusters[0], clusters[1], clusters[2]" } }],
  [{ clusters: [1, 2, 3, 4] }, { values: { parts: "clusters[0], clusters[1], clusters[2], …" } }],
])("a backup with %j shows %j", async (fields, notice) => {
  expect(await restore(fields)).toMatchObject(notice)
})

test("a restore that cannot be stored says so", async () => {
  fakeDatabases.entriesMax = 1
  expect((await restore({ clusters: [savedCluster("b")] }))?.say).toBe("restoredUnsaved")
  await clusterStore.remove("b")
  browser.localStorage.isFull = true
  expect((await restore({ progress: lessonIn("b") }))?.say).toMatch(/^(progress|editor)Unsaved$/)
})

test("a recording that mentions a backup opens as a recording", async () => {
  const text = JSON.stringify({ line: JSON.stringify(backupHeader) })
  await openFileText(text)
  expect(open.mock.lastCall?.[0]).toMatchObject({ type: "recording", source: { type: "file", text } })
})

test.each([
  { ...lessonIn("old"), clusters: [savedCluster("old")] },
  { kind: "OrreryHandIn", version: 1, lessons: lessonIn("old").journeys, clusters: [savedCluster("old")] },
])("an export of progress and a hand-in file restore like a backup (%#)", async (file) => {
  await restoreBackup(JSON.stringify(file))
  expect(shownNotice.getState()).toMatchObject({ say: "restored", values: { added: "1" } })
  expect(progressStore.getState()).toEqual(lessonIn("old"))
})

test.each([
  [{}, { name: "Zoë", other: "Zoe" }],
  [{ quiz: { passed: true, points: 1, pointsMax: 1, endedAt: 1 } }, { name: "Zoe", other: "Zoë" }],
])("the backup's name replaces only one without results, and the student is told (%#)", async (scenarios, values) => {
  setStudent("Zoe")
  progressStore.setState({ scenarios })
  expect(await restore({ student: "Zoë" })).toEqual({ say: "restoredOtherName", values })
})

test("a backup of another course changes nothing", async () => {
  library.setState({ catalog: { courses: [], drills: [], syllabus: { id: "spring", weeks: [] } } })
  expect((await restore({ course: "autumn", progress: lessonIn("b") }))?.say).toBe("backupOfOtherCourse")
  expect(progressStore.getState()).toEqual(noProgress)
})

const sitting = { scenario: "quiz", attempt: 1, startedAt: 5, elapsedMillis: 0, pauses: 0, pausedMillis: 0 }
const later = { ...sitting, startedAt: 9, elapsedMillis: 60_000, pauses: 2, state: "paused" }

test.each([
  ["preparing", "exam", { now: 900, branches: [{ end: 900 }], sitting: { ...later, state: "running" } }],
  ["running", "exam-1", { now: 900, sitting: { startedAt: 9 } }],
  ["ended", "exam", { now: 100, hash: "h" }],
  ["running", "other", { now: 100, hash: "h" }],
])("an exam that was %s in the backup is restored after %s has run on", async (state, ranOn, saved) => {
  noteExamClocks([savedCluster(ranOn, 2, { now: 900, sitting: later })])
  await restore({ clusters: [savedCluster("exam", 1, { hash: "h", sitting: { ...sitting, state } })] })
  expect((await clusterStore.all()).find(({ id }) => id === "exam")).toMatchObject({ saved })
})
