import { beforeEach, describe, expect, test, vi } from "vitest"
import { writeZip } from "../../../core/base/zip.ts"
import { translateMessage } from "../../../messages/format.ts"
import type { DrillTitle } from "../../../teaching/lessons/contract.ts"
import { archiveIndexPath, archivePath, passingValuesPath } from "../../../worker/protocol/grading.ts"
import type { Saved } from "../../../worker/protocol/time.ts"
import {
  acceptVersion,
  addFiles,
  chooseCourse,
  chooseScenario,
  clearSheet,
  grading,
  replaceSubmissions,
} from "./actions.ts"
import { loadArchive, loadPassingValues } from "./archive.ts"
import { chooseForColumn, gradebookFile, useColumnChoices } from "./gradebook-file.ts"
import { startGrader } from "./graders.ts"
import { closeGrading, openRun, viewedRun } from "./viewed-run.ts"

await vi.hoisted(async () => (await import("../../../messages/catalogue.ts")).openCatalogue())

const page = vi.hoisted(() => ({
  isOffline: false,
  isRunning: true,
  cluster: "",
  title: "",
  closedPane: "",
  replays: 0,
}))
type Texts = readonly { file: string; text: string }[]

vi.mock("zustand", () => ({
  useStore: <T>(store: { getState(): T }, select: (state: T) => unknown) => select(store.getState()),
}))
vi.mock("../../navigation/links.ts", () => ({ openGrading() {}, closeOverlay() {} }))
vi.mock("../../navigation/destination.ts", () => ({ recordingFrom: () => ({ id: "run" }) }))
vi.mock("../../navigation/navigate.ts", () => ({ navigate: async ({ title = "" }) => (page.title = title) }))
vi.mock("../../cluster/saving/current-cluster.ts", () => ({
  currentCluster: { getState: () => ({ id: page.cluster }) },
}))
vi.mock("../../view-state/settings.ts", () => ({ closePane: (pane: string) => (page.closedPane = pane) }))
vi.mock("../../learning/course/library.ts", () => ({
  writtenBundleOf: async (path: string) => (path === "dns" ? { "dns.yaml": scenario } : undefined),
  library: { getState: () => ({ error: "not found" }) },
}))
vi.mock("../../platform/site-data.ts", () => ({
  async loadSiteData(path: string) {
    if (page.isOffline) throw new Error("offline")
    return path === archiveIndexPath ? ["dns"] : path
  },
}))
vi.mock("../../cluster/engine/connection.ts", () => ({
  pace: (isRunning: boolean) => (page.isRunning = isRunning),
  readScenario: async (text: string, manifests: object) =>
    text.includes("typo")
      ? { problems: [{ line: 2, message: "unknown field" }] }
      : { scenario: { name: "dns", manifests } },
}))
// Instead of a replay, the text of each file is its result.
vi.mock("./graded-course.ts", () => ({ gradedCourse: async (accept: string[]) => accept }))
vi.mock("../../../worker/grading/sheets/class-sheet.ts", () => ({
  gradeClass: async (versions: string[], files: Texts) => ({
    versions,
    students: files.map(({ file, text }) => ({ student: file, work: text === "" ? [] : [text] })),
  }),
}))
vi.mock("../../../worker/grading/sheets/result-sheet.ts", () => ({
  diagnosedCell: undefined,
  gradeAll: async ({ archive }: { archive: unknown }, files: Texts) =>
    files.map(({ file, text }) => ({ file, archive, ...JSON.parse(text ?? "{}") })),
}))
vi.mock("../../../worker/session/start-worker.ts", () => ({
  startWorker: () => ({
    postMessage(this: Record<"onmessage" | "onerror", (event: object) => void>, request: object) {
      if ("crash" in request) this.onerror({ message: "out of memory" })
      else this.onmessage({ data: { replay: ++page.replays } })
    },
  }),
}))

const scenario = "kind: Scenario"
type State = ReturnType<typeof grading.getState>

/** Nothing here waits for input or output, so the queue is empty in the next turn of the event loop. */
async function after(action: () => void): Promise<State> {
  action()
  await new Promise((resolve) => setImmediate(resolve))
  return grading.getState()
}

function add(files: Record<string, string | Uint8Array>, overrides: Partial<File> = {}): Promise<State> {
  const uploads = Object.entries(files).map(([name, content]) => {
    const { buffer, length } = Uint8Array.from(Buffer.from(content))
    return { name, file: { size: length, arrayBuffer: async () => buffer, ...overrides } as File }
  })
  return after(() => addFiles(uploads))
}

beforeEach(async () => {
  Object.assign(page, { isOffline: false, isRunning: true, cluster: "run", closedPane: "", replays: 0 })
  closeGrading()
  await after(clearSheet)
})

describe("added files", () => {
  test.each([
    ["app/web.YML", "", "source"],
    ["web.json", '{"apiVersion":"v1"}', "source"],
    ["ada.json", '{"apiVersion":"v1","epochMicros":0}', "work"],
    ["ada_12_3456_web.json", '{"apiVersion":"v1"}', "work"],
    ["class/ada.txt", "{}", "work"],
    ["ada.result", "{}", "work"],
    ["class/ada.pdf", "", "other"],
    ["ada_12_3456_exam.yaml", scenario, "other"],
    ["grades.CSV", "", "gradebook"],
    ["class/grades.csv", "", "other"],
    ["ada_12_3456_grades.csv", "", "other"],
    [".DS_Store", "", ""],
  ])("%s with %j is taken as %j", async (name, text, role) => {
    const { files, submissions } = await add({ [name]: text })
    expect(files).toEqual(role === "source" ? { [name]: text } : {})
    expect(submissions).toEqual(
      { work: [{ file: name, text }], other: [{ file: name, isOtherType: true }] }[role] ?? [],
    )
    expect(gradebookFile.getState()?.name).toBe(role === "gradebook" ? name : undefined)
  })

  const zipOf = (files: Record<string, string>): Uint8Array =>
    writeZip(Object.entries(files).map(([name, text]) => [name, Buffer.from(text)]))
  const built = { "dns/dns.yaml": `${scenario}\nmanifests: [app.yaml]`, "dns/app.yaml": "app" }

  test("the builder's zip is the scenario, with its manifests", async () => {
    expect(await add({ "dns.zip": zipOf(built), "ada.json": '{"points":10}' })).toMatchObject({
      scenario: { manifests: { "app.yaml": "app" } },
      grades: [{ file: "ada.json", points: 10 }],
    })
  })

  test("a zip does not replace the scenario that is loaded, and its row says so", async () => {
    const { scenario: loaded } = await add({ "dns.zip": zipOf(built) })
    const state = await add({ "ada.zip": zipOf({ "exam.yaml": scenario }) })
    expect(state).toMatchObject({ scenario: loaded, scenarioFile: "dns.zip/dns/dns.yaml" })
    expect(state.submissions).toEqual([{ file: "ada.zip", error: expect.stringContaining("clear the sheet") }])
  })

  test.each([
    ["results.zip", { "exam.yaml": scenario, "ada.txt": "https://example.com/#orrery2.abcdef" }],
    ["ada_12_3456_dns.zip", built],
    ["class/dns.zip", built],
    ["all.zip", { "ada_12_3456_dns.yaml": scenario }],
    ["ada.zip", { ...built, "result.json": '{"epochMicros":0}' }],
  ])("%s comes from students, although it has a scenario", async (name, files) => {
    expect((await add({ [name]: zipOf(files) })).scenario).toBeUndefined()
  })

  test("a JSON file in a zip is not the instructor's scenario", async () => {
    const zip = writeZip(new Map([["a.json", Buffer.from('{"apiVersion":"v1","kind":"Scenario"}')]]))
    expect(await add({ "all.zip": zip })).toMatchObject({
      scenario: undefined,
      submissions: [{ file: "all.zip/a.json" }],
    })
  })

  test.each([
    ["the file is larger than 50 MB", { size: 50_000_001 }],
    [translateMessage("grading>unreadable"), { arrayBuffer: () => Promise.reject(new Error("moved")) }],
  ])("a file is listed with the error %j", async (error, overrides) => {
    expect((await add({ "a.json": "" }, overrides)).submissions).toEqual([{ file: "a.json", error }])
  })

  test("batches add up in the order of their names, and only identical files count once", async () => {
    await add({ "b.json": "1", "c.json": "2" })
    const { sheet, progress } = await add({ "b.json": "1", "c.json": "3", "a.json": "4" })
    expect(sheet?.students.flatMap(({ work }) => work)).toEqual(["4", "1", "2", "3"])
    expect([progress, page.isRunning]).toEqual([undefined, false])
  })

  test("a class without work in this course is reported until some arrives", async () => {
    expect((await add({ "a.json": "" })).problems).toEqual([translateMessage("classSheet>otherCourse")])
    expect((await add({ "b.json": "{}" })).problems).toEqual([])
  })

  test("the files of a live class replace the others and the scenario", async () => {
    await add({ "a.json": "{}", "s.yaml": scenario })
    await replaceSubmissions([{ file: "b.json", text: "{}" }])
    expect(grading.getState()).toMatchObject({
      scenarioFile: undefined,
      grades: [],
      sheet: { students: [{ student: "b.json" }] },
    })
  })
})

describe("a scenario", () => {
  test("finds manifests in its folder first, and then among loose files of any batch", async () => {
    await add({ "exam/s.yaml": `${scenario}\nfiles: [app/web.yaml, app/db.yaml]`, "exam/app/web.yaml": "own" })
    const state = await add({ "web.yaml": "loose", "db.yaml": "db", "unused.yaml": "" })
    expect(state.scenario).toEqual({ name: "dns", manifests: { "app/web.yaml": "own", "app/db.yaml": "db" } })
    expect(page.isRunning).toBe(true)
  })

  test.each([
    [{ "s.yaml": `${scenario}\ntypo` }, "s.yaml:2: unknown field"],
    [
      { "s.yaml": scenario, "t.json": '{"apiVersion":"v1","kind":"Scenario"}' },
      translateMessage("grading>manyScenarios"),
    ],
  ])("stops the grading with %j", async (files, problem) => {
    await add({ "a.json": "{}" })
    expect(await add(files)).toMatchObject({ problems: [problem], scenario: undefined, sheet: undefined, grades: [] })
  })

  test("replaces an earlier one", async () => {
    await add({ "s.yaml": scenario })
    expect((await add({ "t.yaml": scenario })).scenarioFile).toBe("t.yaml")
  })

  test("of the course replaces the class sheet until the course is chosen again", async () => {
    const choose = (path: string): Promise<State> =>
      after(() => chooseScenario({ path, file: "dns.yaml" } as DrillTitle))
    await add({ "a.json": "{}", "class/b.pdf": "" })
    expect(await choose("dns")).toMatchObject({
      sheet: undefined,
      progress: undefined,
      grades: [{ file: "a.json", archive: archivePath("dns") }],
    })
    expect(await after(chooseCourse)).toMatchObject({
      scenarioFile: undefined,
      grades: [],
      sheet: { students: [{}, {}] },
    })
    expect(await choose("gone")).toMatchObject({ sheet: undefined, problems: ["Error: not found"] })
  })

  test.each([
    [true, { status: "flagged" }, true],
    [true, { earlier: {} }, true],
    [true, {}, false],
    [false, { status: "flagged" }, false],
  ])("offline: %s, with the grade %j, warns of missing versions: %s", async (isOffline, grade, warns) => {
    page.isOffline = isOffline
    const { problems } = await add({ "s.yaml": scenario, "a.json": JSON.stringify(grade), "b.json": "{}" })
    expect(problems).toEqual(warns ? [translateMessage("grading>noArchive")] : [])
  })
})

test("an author's scenario has no archive, and passing values are unavailable offline", async () => {
  expect([await loadArchive("own"), await loadPassingValues()]).toEqual([undefined, passingValuesPath])
  page.isOffline = true
  expect(await loadPassingValues()).toBe("unavailable")
})

test("the sheet follows each version that is accepted or withdrawn", async () => {
  await add({ "a.json": "{}" })
  acceptVersion("dns@1", true)
  expect((await after(() => acceptVersion("dns@2", true))).sheet?.versions).toEqual(["dns@1", "dns@2"])
  expect((await after(() => acceptVersion("dns@1", false))).sheet?.versions).toEqual(["dns@2"])
})

test("choices of columns last until the headings change or the sheet is cleared", async () => {
  const none = { headings: "", sources: {}, maxima: {} }
  chooseForColumn("old", "sources", 0, "jobs")
  chooseForColumn("new", "sources", 1, "dns")
  chooseForColumn("new", "maxima", 1, "10")
  chooseForColumn("new", "sources", 2, "pods")
  expect(["old", "new"].map(useColumnChoices)).toEqual([
    none,
    { headings: "new", sources: { 1: "dns", 2: "pods" }, maxima: { 1: "10" } },
  ])
  await after(clearSheet)
  expect(["new"].map(useColumnChoices)).toEqual([none])
})

test("a run is replayed once until the sheet is cleared", async () => {
  expect(await startGrader().grade({ run: "a" })).toEqual({ replay: 1 })
  expect(await startGrader().grade({ run: "b" })).toEqual({ replay: 2 })
  expect(await startGrader().grade({ run: "a", released: [] })).toEqual({ replay: 1 })
  await after(clearSheet)
  expect(await startGrader().grade({ run: "a" })).toEqual({ replay: 3 })
  await expect(startGrader().grade({ crash: true })).rejects.toThrow("out of memory")
})

test("a run gets its student's name only once it is open, and while the sheet is", async () => {
  const opening = openRun({} as Saved, "Ada", "Pods")
  expect(viewedRun.getState()).toBe("")
  await opening
  expect([viewedRun.getState(), page.title, page.closedPane]).toEqual(["Ada", "Pods", "editor"])
  page.cluster = "other"
  await openRun({} as Saved, "Bo")
  expect(viewedRun.getState()).toBe("Ada")
  page.cluster = "run"
  const late = openRun({} as Saved, "Bo")
  closeGrading()
  await late
  expect(viewedRun.getState()).toBeUndefined()
})
