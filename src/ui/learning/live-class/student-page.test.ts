import { beforeEach, describe, expect, test, vi } from "vitest"
import { createStore } from "zustand/vanilla"
import { bundlePath } from "../../../teaching/lessons/content.ts"
import type { Assignment, Catalog } from "../../../teaching/lessons/contract.ts"
import { storage, tabStorage } from "../../platform/storage.ts"

await vi.hoisted(async () => (await import("../../../messages/catalogue.ts")).openCatalogue())

const store = () => createStore<Record<string, unknown>>(() => ({}))
const [world, currentCluster, navigation, progressStore, lessonStore, library] = [
  store(),
  store(),
  store(),
  store(),
  store(),
  store(),
]
const page = { state: undefined as unknown, unmount() {}, saves: 0, kept: [] as string[] }
const events = new EventTarget()
const score = { points: 1, pointsMax: 2, passed: false }
const notStarted = { cluster: "", attempts: 0, walk: { open: 0, past: {}, guesses: {} } }
const [ownIncident, otherIncident] = ["incident-a1-1", "incident-a1-2"]
const clusters = ["dns", "other", ownIncident, otherIncident].map((id) => ({
  id,
  activity: `scenario/${id}`,
  saved: {},
}))
const assignments = [
  { kind: "drill", id: "w1-dns", name: "dns", seed: 1 },
  { kind: "lesson", id: "w1-pods", name: "pods", key: "pods" },
  { kind: "incident", id: "w1-outage" },
] as Assignment[]
const catalog: Catalog = {
  courses: [],
  drills: [],
  syllabus: { id: "spring", accept: [], weeks: [{ title: "", assignments }] },
}

vi.stubGlobal("addEventListener", events.addEventListener.bind(events))
vi.stubGlobal("location", { href: "http://localhost/" })
// These let a hook with one state and one effect run outside a component.
vi.doMock("react", () => ({
  useState: () => [page.state, (next: unknown) => (page.state = next)],
  useEffect: (run: () => () => void) => (page.unmount = run()),
  useMemo: (get: () => unknown) => get(),
}))
vi.doMock("zustand", () => ({ useStore: (each: typeof world) => each.getState() }))
vi.doMock("../../cluster/engine/world.ts", () => ({ world }))
vi.doMock("../../cluster/saving/current-cluster.ts", () => ({ currentCluster }))
vi.doMock("../../cluster/saving/cluster-list.ts", () => ({ clusterStore: { all: async () => clusters } }))
vi.doMock("../../cluster/saving/save.ts", () => ({ saveUnlessFailed: () => page.saves++ }))
vi.doMock("../../navigation/navigate.ts", () => ({ navigation, currentScreen: navigation.getState }))
vi.doMock("../../platform/class-site.ts", () => ({ classId: "monday" }))
vi.doMock("../../platform/site-data.ts", () => ({ keepSiteData: (path: string) => page.kept.push(path) }))
vi.doMock("../course/library.ts", () => ({ library, loadLibrary() {} }))
vi.doMock("../course/progress.ts", () => ({ progressStore, notStarted, useProgress: progressStore.getState }))
vi.doMock("../course/run-log.ts", () => ({
  runLog: createStore(() => [{ assignment: "w1-dns" }, { assignment: "other" }]),
}))
vi.doMock("../lesson/lesson-store.ts", () => ({ lessonStore }))
vi.doMock("../scenario/attempts/assigned-run.ts", () => ({ incidentNameOf: async () => ownIncident }))
vi.doMock("../home/assignment-status.ts", () => ({
  useAssignmentStatus:
    () =>
    ({ kind }: Assignment) =>
      kind === "lesson" ? { result: { ...score, at: 1 } } : {},
}))

const { failedCheck } = await import("../../view-state/failed-check.ts")
const { setStudent } = await import("../course/student.ts")
const { useIsActiveTab: isActiveTab } = await import("./active-tab.ts")
const { courseWork } = await import("./course-work.ts")
const { downloadCourse } = await import("./download-course.ts")
const {
  joinClass,
  leaveClass,
  membership,
  noteCaughtUp,
  setHandRaised,
  stopSharing,
  useHasOtherName: hasOtherName,
} = await import("./membership.ts")
const { refusalText } = await import("./text.ts")
const { usePlace: followPlace } = await import("./use-place.ts")
const { useReport: reportOf } = await import("./use-report.ts")

const lesson = { id: "pods", steps: ["a", "b"].flatMap((goal) => [{ type: "words" }, { type: "check", goal }]) }
const member = { name: "Ada", code: "7K3F", browser: "b1", isSharing: true, isBehind: false }

function storeInOtherTab(key: string, value: unknown): void {
  storage.setItem(key, JSON.stringify(value))
  events.dispatchEvent(Object.assign(new Event("storage"), { key: `orrery.${key}` }))
}

beforeEach(() => {
  vi.useFakeTimers({ now: 100 })
  Object.assign(page, { state: undefined, saves: 0 })
  for (const each of [world, currentCluster]) each.setState({}, true)
  navigation.setState({ status: "open", type: "lesson", cluster: "c1", lesson })
  progressStore.setState({ journeys: {}, scenarios: {} })
  lessonStore.setState({ continuedTo: 0 })
  tabStorage.removeItem("class/place")
  leaveClass()
  return () => {
    page.unmount()
    vi.useRealTimers()
  }
})

describe("the student's place", () => {
  const first = { assignment: "w1-pods", cluster: "c1", step: "check:a", isDone: false, openedAt: 0, since: 100 }
  const walk = (open: number, past: object, at = 0): void =>
    progressStore.setState({ journeys: { pods: { walk: { open, past }, checkpoint: { at } } } })

  async function load(): Promise<void> {
    page.unmount()
    page.state = undefined
    followPlace(assignments)
    await vi.advanceTimersByTimeAsync(0)
    vi.setSystemTime(200)
  }

  test("stays on a solved step until they continue", async () => {
    await load()
    expect(page.state).toEqual(first)
    failedCheck.setState({ text: "before it was solved" })
    walk(4, { 1: "done" })
    failedCheck.setState({ text: "after it was solved" })
    expect(page.state).toEqual({ ...first, isDone: true, since: 200 })
    lessonStore.setState({ continuedTo: 1 })
    expect(page.state).toMatchObject({ step: "check:b", isDone: false })
    walk(4, { 1: "done", 3: "done" })
    lessonStore.setState({ continuedTo: 2 })
    expect(page.state).toMatchObject({ step: "", isDone: true })
  })

  test("keeps its time through a checkpoint and a reload, but not in another cluster", async () => {
    await load()
    walk(2, {}, 7)
    await load()
    expect(page.state).toEqual({ ...first, openedAt: 7 })
    navigation.setState({ cluster: "c2" })
    expect(page.state).toMatchObject({ cluster: "c2", since: 200 })
  })

  test.each([
    [600, "x"],
    [601, "…"],
  ])("has a failure of %i characters end in %s, and saves once for it", async (length, end) => {
    await load()
    failedCheck.setState({ text: "x".repeat(length) })
    failedCheck.setState({ text: "x".repeat(length) })
    expect([page.state, page.saves]).toEqual([{ ...first, failure: "x".repeat(599) + end }, 1])
  })

  test.each([
    ["stays while a screen opens", { status: "opening" }, {}, first],
    ["stays during a replay", { cluster: "c2" }, { until: 0 }, first],
    ["ends if a screen fails", { status: "failed" }, {}, undefined],
    ["ends in an unassigned lesson", { lesson: { ...lesson, id: "dns" } }, {}, undefined],
    ["ends before a drill has started", { type: "scenario" }, { activity: "scenario/dns" }, undefined],
  ])("%s", async (_, screen, cluster, place) => {
    await load()
    currentCluster.setState(cluster)
    navigation.setState(screen)
    expect(page.state).toEqual(place)
  })

  test.each([
    ["dns", undefined, { assignment: "w1-dns", isDone: false }],
    [ownIncident, 0, { assignment: "w1-outage", isDone: true }],
    ["pods", undefined, undefined],
  ])("in the scenario %s with the end %s is %j", async (name, endedAt, place) => {
    navigation.setState({ type: "scenario" })
    currentCluster.setState({ activity: `scenario/${name}` })
    await load()
    world.setState({ scenarioRun: { endedAt } })
    expect(page.state).toEqual(place && { ...first, ...place, step: "", since: 200 })
  })

  test("is not followed after sharing ends", async () => {
    await load()
    page.unmount()
    followPlace(assignments)
    page.unmount()
    await vi.advanceTimersByTimeAsync(0)
    navigation.setState({ cluster: "c2" })
    expect(page.state).toEqual(first)
  })
})

test("a report has the hand, points and predictions, and counts an unassigned drill only without a syllabus", () => {
  const record = { steps: ["predict:a", "check:b"], walk: { ...notStarted.walk, guesses: { a: "yes", b: "no" } } }
  progressStore.setState({ journeys: { pods: record, dns: record }, scenarios: { dns: score, final: score } })
  membership.setState({ ...member, handRaisedAt: 5 }, true)
  expect(reportOf(catalog)).toEqual({
    handRaisedAt: 5,
    scores: { "w1-pods": score },
    answers: { "w1-pods": { a: "yes" } },
  })
  page.unmount()
  const drills = [{ name: "dns" }, { name: "final", isExam: true }] as unknown as Catalog["drills"]
  expect(reportOf({ courses: [], drills }).scores).toEqual({ dns: score })
})

test("only the work on the course's assignments is sent", async () => {
  library.setState({ error: "offline" })
  await expect(courseWork()).rejects.toThrow("offline")
  library.setState({ catalog })
  setStudent("Ada")
  progressStore.setState({
    journeys: { pods: notStarted, dns: notStarted },
    scenarios: { [ownIncident]: score, [otherIncident]: score },
  })
  const file = await courseWork()
  expect(file).toMatchObject({
    course: "spring",
    student: "Ada",
    runs: [{ assignment: "w1-dns" }],
    clusters: [{ id: "dns" }, { id: ownIncident }],
  })
  expect([file.lessons, file.results]).toEqual([{ "w1-pods": notStarted }, { [ownIncident]: score }])
})

describe("membership", () => {
  test.each([
    [{ classCode: "A", name: "ada" }, false],
    [{ code: "7K3F" }, true],
  ])("after joining with %j, work may be missing: %s", async (request, isBehind) => {
    setStudent("Bo")
    vi.stubGlobal("fetch", async () => Response.json({ type: "joined", ...member }))
    expect(await joinClass(request)).toBeUndefined()
    expect(storage.getJson("class/monday")).toEqual({ ...member, isBehind })
    expect([undefined, { ...member, name: " ADA" }, { ...member, name: "Bo" }].map(hasOtherName)).toEqual([
      false,
      false,
      true,
    ])
  })

  test.each([
    [403, '{"type":"refused","reason":"unknownCode"}', "unknownCode"],
    [403, "Forbidden", "unknownAddress"],
    [502, "Bad Gateway", "unreachable"],
    [undefined, "", "unreachable"],
  ])("the response %s %j means %s", async (status, body, problem) => {
    vi.stubGlobal("fetch", async () => (status ? new Response(body, { status }) : Promise.reject(new Error("offline"))))
    expect([await joinClass({ code: "A" }), membership.getState()]).toEqual([problem, undefined])
  })

  test.each([
    [
      { isBehind: true, handRaisedAt: 5 },
      { ...member, isBehind: true, handRaisedAt: 5 },
    ],
    [
      { isSharing: "yes", isBehind: 1, handRaisedAt: "5" },
      { ...member, isSharing: false },
    ],
    [{ code: "" }, undefined],
    [{ browser: "a b" }, undefined],
  ])("another tab's %j is read as %j", (stored, read) => {
    storeInOtherTab("class/monday", { ...member, ...stored })
    expect(membership.getState()).toEqual(read)
  })

  test("the end of sharing lowers the hand, and leaving forgets the code", () => {
    membership.setState({ ...member, isBehind: true, handRaisedAt: 5 }, true)
    noteCaughtUp()
    setHandRaised(false)
    expect(membership.getState()).toEqual(member)
    setHandRaised(true)
    expect(membership.getState()?.handRaisedAt).toBe(100)
    stopSharing()
    expect(membership.getState()).toEqual({ ...member, isSharing: false })
    leaveClass()
    setHandRaised(true)
    expect([membership.getState(), storage.getItem("class/monday")]).toEqual([undefined, null])
  })
})

test("a refusal gives its limit in megabytes", () => {
  expect(refusalText("messageTooLarge")).toMatch(/\b5\sMB/)
  expect(refusalText("workTooLarge")).toMatch(/\b20\sMB/)
})

test.each(["focus", "pointerdown", "keydown"])("%s makes a tab the active one again", (type) => {
  storeInOtherTab("class/active-tab", 1)
  expect(isActiveTab()).toBe(false)
  events.dispatchEvent(new Event(type))
  expect(isActiveTab()).toBe(true)
  expect(storage.getJson("class/active-tab")).not.toBe(1)
})

test("the course is downloaded only without HTTPS, and again 30 seconds after a failure", async () => {
  vi.stubGlobal("fetch", () => Promise.reject(new Error("offline")))
  vi.stubGlobal("isSecureContext", true)
  await downloadCourse(catalog)
  vi.stubGlobal("isSecureContext", false)
  await downloadCourse(catalog)
  await vi.advanceTimersByTimeAsync(29_999)
  expect(page.kept.splice(0)).toEqual([bundlePath("pods")])
  vi.stubGlobal("fetch", async (url: string) => ({
    json: () => ["a.js", "b.css"],
    arrayBuffer: () => page.kept.push(url),
  }))
  await vi.advanceTimersByTimeAsync(1)
  expect(page.kept).toEqual([bundlePath("pods"), "/a.js", "/b.css"])
})
