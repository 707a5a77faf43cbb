// A student's page, with a fake socket and clock.
import { beforeEach, describe, expect, onTestFinished, test, vi } from "vitest"
import { createStore } from "zustand/vanilla"
import { lessonRecord, outOfTen, runRecord } from "../../../worker/fixtures/written-work.ts"
import type { Refusal, StudentMessage, ToStudent } from "../../../worker/protocol/live-class.ts"
import { progressStore } from "../course/progress.ts"
import { runLog } from "../course/run-log.ts"
import { setStudent, studentStore } from "../course/student.ts"
import { courseWork } from "./course-work.ts"
import { joinClass, leaveClass, membership, setHandRaised } from "./membership.ts"
import { setReport, Sharing, sharingState, type RestoreWork } from "./sharing.ts"

vi.mock("../../cluster/saving/cluster-list.ts", () => ({
  savedClusters: createStore(() => 0),
  clusterStore: { all: async () => clusters },
}))
vi.mock("../../cluster/saving/save.ts", () => ({ saveUnlessFailed: async () => {} }))
vi.mock("../course/progress.ts", () => ({ progressStore: createStore(() => ({ journeys: {}, scenarios: {} })) }))
vi.mock("../course/run-log.ts", () => ({ runLog: createStore(() => []) }))
vi.mock("../scenario/attempts/assigned-run.ts", () => ({ incidentNameOf: async () => "incident-a2-1" }))
vi.mock("../course/library.ts", () => {
  const assignments = [
    { kind: "lesson", id: "week-1", name: "pods" },
    { kind: "exam", id: "quiz", name: "quiz" },
    { kind: "incident", id: "on-call" },
  ]
  return {
    loadLibrary: async () => {},
    library: createStore(() => ({ catalog: { syllabus: { id: "k8s", weeks: [{ assignments }] } } })),
  }
})

let clusters: readonly object[]
let sockets: FakeSocket[]
let sent: StudentMessage[]

class FakeSocket {
  static readonly OPEN = 1
  readonly opened: readonly unknown[]
  readyState = 1
  onmessage?: (event: { data: string }) => void
  onclose?: () => void

  constructor(...opened: readonly unknown[]) {
    this.opened = opened
    sockets.push(this)
  }

  send(text: string): void {
    sent.push(JSON.parse(text) as StudentMessage)
  }

  close(): void {
    this.readyState = 3
  }
}

const member = { name: "Ann", code: "CODE", browser: "B" }
const fetched = vi.fn<typeof fetch>()
const assign = vi.fn<(url: URL) => void>()
const restore = vi.fn<RestoreWork>()

beforeEach(() => {
  clusters = []
  sockets = []
  sent = []
  vi.resetAllMocks().useFakeTimers()
  vi.spyOn(Math, "random").mockReturnValue(0.5)
  vi.stubGlobal("WebSocket", FakeSocket).stubGlobal("fetch", fetched)
  vi.stubGlobal("location", { href: "https://class.test/k8s/?page=course", assign })
  membership.setState({ ...member, isSharing: true, isBehind: false }, true)
  setStudent("")
  setReport(undefined)
  return () => void vi.useRealTimers()
})

const advance = (millis: number) => vi.advanceTimersByTimeAsync(millis)
const welcome = { type: "welcome", stamps: {}, hasWork: true } as const
const stored = { type: "stored" } as const
const refused = (reason: Refusal): ToStudent => ({ type: "refused", reason })
const status = (): string => sharingState.getState().status

function share(movingTo?: URL): Sharing {
  const sharing = new Sharing(member, restore, movingTo)
  onTestFinished(() => sharing.stop())
  return sharing
}

async function receive(...messages: readonly ToStudent[]): Promise<void> {
  for (const message of messages) {
    sockets.at(-1)?.onmessage?.({ data: JSON.stringify(message) })
    await advance(0)
  }
}

describe("joining", () => {
  test.each([
    [{ classCode: "C", name: "ann" }, false],
    [{ code: "code" }, true],
  ])("with %j takes the name that the server has", async (request, isBehind) => {
    leaveClass()
    fetched.mockResolvedValue(Response.json({ type: "joined", ...member }))
    expect(await joinClass(request)).toBeUndefined()
    expect([studentStore.getState(), membership.getState()]).toEqual(["Ann", { ...member, isSharing: true, isBehind }])
  })

  test.each([
    [403, JSON.stringify(refused("unknownCode")), "unknownCode"],
    [403, "Forbidden", "unknownAddress"],
    [502, "Bad Gateway", "unreachable"],
  ])("fails after the response %i %s", async (code, body, problem) => {
    leaveClass()
    fetched.mockResolvedValue(new Response(body, { status: code }))
    expect([await joinClass({ code: "code" }), membership.getState()]).toEqual([problem, undefined])
  })
})

describe("the connection", () => {
  async function millisToReconnect(): Promise<number> {
    const closedAt = Date.now()
    sockets.at(-1)?.onclose?.()
    await vi.advanceTimersToNextTimerAsync()
    return Date.now() - closedAt
  }

  test("is retried ever more slowly, until one has lasted", async () => {
    share()
    expect(sockets[0]?.opened).toEqual(["wss://class.test/k8s/class/socket", ["orrery-class.1", "CODE", "B"]])
    for (const millis of [500, 1_000, 2_000, 4_000, 4_000]) {
      await receive(refused("tooFast"))
      expect(await millisToReconnect()).toBe(millis)
    }
    await advance(5_000)
    await receive({ type: "alive" })
    expect(await millisToReconnect()).toBe(500)
  })

  test("is lost after 15 silent seconds, and is not retried once sharing has stopped", async () => {
    const sharing = share()
    await advance(14_999)
    await receive(welcome, stored)
    await advance(14_999)
    expect(status()).toBe("sent")
    await advance(1)
    expect([status(), sockets[0]?.readyState]).toEqual(["offline", 3])
    sharing.stop()
    await advance(60_000)
    expect([status(), sockets.length]).toEqual(["stopped", 1])
  })
})

describe("work", () => {
  test("waits for the answer to earlier work, and counts as sent once all of it is stored", async () => {
    share()
    await receive(welcome)
    for (const name of ["A", "Ann"]) setStudent(name)
    await advance(2_000)
    await receive(stored)
    expect([status(), sent.length]).toEqual(["sending", 1])
    await advance(1_000)
    await receive({ ...stored, lacksWork: true })
    expect(sent).toMatchObject([{ file: { student: "" } }, { file: { student: "Ann" }, isLast: true }])
    expect(sharingState.getState()).toMatchObject({ status: "sent", lacksWork: true })
  })

  test("that was refused is sent again after ten seconds", async () => {
    share()
    await receive(welcome, refused("diskFull"))
    await advance(9_999)
    expect([sharingState.getState(), sent.length]).toMatchObject([{ status: "sending", refusal: "diskFull" }, 1])
    await advance(1)
    await receive(stored)
    expect([sharingState.getState(), sent.length]).toMatchObject([{ status: "sent", refusal: undefined }, 2])
  })

  test.each([
    [200, [["their file"]], false],
    [500, [], true],
  ])("of another browser must be restored before any is sent (status %i)", async (code, restored, isBehind) => {
    membership.setState({ isBehind: true })
    fetched.mockResolvedValue({ ok: code === 200, text: async () => "their file" } as Response)
    share()
    await receive(welcome)
    expect(fetched).toHaveBeenCalledWith(new URL("https://class.test/k8s/class/work"), {
      headers: { authorization: "Bearer CODE" },
    })
    expect([restore.mock.calls, membership.getState()?.isBehind, sent.length === 0]).toEqual([
      restored,
      isBehind,
      isBehind,
    ])
  })

  test("reaches a class's new address before the page goes there", async () => {
    share(new URL("http://new.test/"))
    await receive(welcome)
    expect([sockets[0]?.opened[0], assign.mock.calls]).toEqual(["ws://new.test/class/socket", []])
    await receive(stored)
    expect(assign.mock.lastCall?.[0].href).toMatch(/^http:\/\/new\.test\/\?.+#CODE$/)
  })
})

test.each([
  ["tooManyTabs", undefined],
  ["notStored", "notStored"],
] as const)("after the refusal %s, a welcome leaves %s", async (reason, left) => {
  share()
  await receive(refused(reason), welcome)
  expect(sharingState.getState().refusal).toBe(left)
})

test("the report is sent on connecting, and quick changes are sent as one", async () => {
  const report = (handRaisedAt: number) => ({ scores: {}, answers: {}, handRaisedAt })
  share()
  setReport(report(1))
  await advance(400)
  await receive(welcome)
  for (const at of [2, 3]) setReport(report(at))
  await advance(400)
  expect(sent.filter(({ type }) => type === "report")).toMatchObject([{ report: report(1) }, { report: report(3) }])
})

test.each<[ToStudent, boolean, boolean]>([
  [{ type: "lowerHand" }, true, false],
  [refused("otherBrowser"), false, false],
  [refused("tooFast"), true, true],
])("after %j, sharing is %s and a raised hand is %s", async (message, isSharing, isRaised) => {
  share()
  setHandRaised(true)
  await receive(message)
  expect(membership.getState()).toMatchObject({ isSharing, handRaisedAt: isRaised ? Date.now() : undefined })
})

test("only work on the course's assignments is shared", async () => {
  const assigned = ["lesson/pods", "exam/quiz", "scenario/incident-a2-1"]
  clusters = [...assigned, "lesson/dns", "scenario/incident-a2-2", "sandbox"].map((id) => ({
    id,
    activity: id,
    saved: {},
  }))
  const result = { ...outOfTen(1), endedAt: 1 }
  progressStore.setState({
    journeys: { pods: lessonRecord({ cluster: "lesson/pods" }), dns: lessonRecord({ cluster: "lesson/dns" }) },
    scenarios: { quiz: result, other: result, "incident-a2-1": result, "incident-a2-2": result },
  })
  runLog.setState([runRecord(), runRecord({ assignment: "other" })], true)
  const work = await courseWork()
  expect(work).toMatchObject({ course: "k8s", runs: [runRecord()], clusters: assigned.map((id) => ({ id })) })
  expect(Object.keys({ ...work.lessons, ...work.results })).toEqual(["week-1", "quiz", "incident-a2-1"])
})
