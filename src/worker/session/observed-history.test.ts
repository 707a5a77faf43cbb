import { describe, expect, it } from "vitest"
import { micros } from "../../core/base/time.ts"
import { replay } from "../../world/cluster/cluster.ts"
import type { Recording } from "../../core/sim/recording.ts"
import { FakePage } from "../fixtures/page.ts"
import { web } from "../fixtures/web.ts"
import type { WorkerResponse, Frame, EventLogLine, WorkerRequest, Recorded } from "../protocol/protocol.ts"
import type { Compared, Opened, SaveResponse, TimelineView } from "../protocol/time.ts"
import type { Shared } from "../protocol/sharing.ts"

const second = (at: number) => micros(at * 1_000_000)
const framesOf = (responses: readonly WorkerResponse[]): readonly Frame[] =>
  responses.filter((response) => response.type === "frame")

/** The event log that the page would show after these responses. */
function linesOf(responses: readonly WorkerResponse[]): readonly EventLogLine[] {
  return framesOf(responses).reduce<readonly EventLogLine[]>(
    (lines, frame) => [...(frame.resetLines ? [] : lines), ...frame.lines],
    [],
  )
}

const timelineOf = (page: FakePage): TimelineView | undefined =>
  framesOf(page.responses).findLast(({ timeline }) => timeline)?.timeline

/** Plays at 1000× for `millis` of wall time, pauses, and drains the pending frames. */
async function play(page: FakePage, millis: number): Promise<Frame> {
  page.send({ type: "pace", playing: true, speed: 1000 })
  await page.advance(millis)
  page.send({ type: "pace", playing: false, speed: 1 })
  return read(page)
}

async function read(page: FakePage): Promise<Frame> {
  await page.advance(300, 100)
  let frame = await page.frame()
  for (let i = 0; i < 20; i++) frame = await page.frame()
  return frame
}

async function seek(page: FakePage, at: number, branch?: number): Promise<Frame> {
  page.send({ type: "seek", at: second(at), ...(branch === undefined ? {} : { branch }) })
  await page.advance(50)
  return page.frame()
}

async function roundTrip<T extends WorkerResponse>(
  page: FakePage,
  request: WorkerRequest,
  type: T["type"],
): Promise<T> {
  page.send(request)
  await page.advance()
  return page.last<WorkerResponse["type"]>(type) as T
}

/** A simulated cluster (a world) in which node-2 crashed at two minutes, `seconds` ago. */
async function crashed(seconds = 60): Promise<FakePage> {
  const page = await new FakePage().boot()
  await play(page, 60)
  page.send({ type: "act", action: { type: "host/crash", host: "node-2" } })
  await play(page, seconds)
  return page
}

const freshReplayHash = ({ recording, now }: Recorded): string => {
  const world = replay(recording as unknown as Recording, now)
  return "error" in world ? world.error : world.hash()
}

describe("history @slow", () => {
  it("forks on a change in the past, and both branches match their inputs", async () => {
    const page = await crashed()
    const first = await page.record()
    const past = await seek(page, 90)
    expect([past.now, past.branch, past.end, past.playing]).toEqual([second(90), 1, first.now, false])
    page.send({ type: "act", action: { type: "host/crash", host: "node-3" } })
    const forked = await play(page, 60)
    expect([forked.branch, forked.end === forked.now]).toEqual([2, true])
    const other = await page.record()
    expect(other.hash).toBe(freshReplayHash(other))
    expect(other.hash).not.toBe(first.hash)
    expect((await seek(page, 10_000, 1)).now).toBe(first.now)
    expect((await page.record()).hash).toBe(first.hash)
    await read(page)
    expect(timelineOf(page)?.branches).toMatchObject([
      { id: 1, parent: undefined, inputs: 1 },
      { id: 2, parent: 1, forkedAt: second(90), inputs: 1 },
    ])
  })

  it("plays from the past into the present without duplicating lines of the event log", async () => {
    const page = await crashed(20)
    const { end } = await read(page)
    const earlierLines = linesOf(page.responses)
    await seek(page, 70)
    page.send({ type: "step" })
    const frame = await play(page, 300)
    expect(frame.now).toBeGreaterThan(end)
    expect(frame.branch).toBe(1)
    const lines = linesOf(page.responses)
    expect(lines.slice(0, earlierLines.length)).toEqual(earlierLines)
    expect(lines.slice(earlierLines.length).every(({ at }) => at > end)).toBe(true)
    expect(lines.length).toBeGreaterThan(earlierLines.length)
    expect(lines.every(({ event }) => event > 0)).toBe(true)
  })

  it("skips to an interesting event that is already in the log", async () => {
    const page = await crashed()
    await seek(page, 130)
    const marks = linesOf(page.responses).filter(({ interesting, at }) => interesting && at > second(130))
    page.send({ type: "skip", to: "interesting" })
    await page.advance(50)
    const { now, branch } = await page.frame()
    expect(branch).toBe(1)
    expect(marks.some(({ at }) => Math.abs(at - now) < 1_000_000)).toBe(true)
  })

  it("keeps the event log up to a fork, then logs only the new branch's events", async () => {
    const page = await crashed()
    await read(page)
    const earlierLines = linesOf(page.responses)
    await seek(page, 90)
    page.send({ type: "fork", name: "calm" })
    expect(await page.frame()).toMatchObject({ branch: 2, resetLines: true, now: second(90), end: second(90) })
    await play(page, 60)
    const lines = linesOf(page.responses)
    expect(earlierLines.some(({ say }) => say === "node/unknown")).toBe(true)
    expect(lines.some(({ say }) => say === "node/unknown" || say === "host/crash")).toBe(false)
    expect(lines.filter(({ at }) => at <= second(90))).toEqual(earlierLines.filter(({ at }) => at <= second(90)))
    await seek(page, 10_000, 1)
    await read(page)
    expect(linesOf(page.responses)).toEqual(earlierLines)
  })
})

describe("a seek", () => {
  it("pauses, stops following and interrupts a running command @slow", async () => {
    const page = await new FakePage().boot()
    page.send({ type: "pace", playing: true, speed: 1 })
    await page.advance(10)
    page.send({ type: "run", run: "r", line: "kubectl get pods -A", follow: true })
    await page.advance(10)
    expect((await page.frame()).following.on).toBe(true)
    const frame = await seek(page, 30)
    expect(frame).toMatchObject({ now: second(30), playing: false, skipping: false, following: { on: false } })
    expect(page.last("output")).toMatchObject({
      outputs: expect.arrayContaining([{ type: "terminal/end", run: "r", exit: 130 }]),
    })
    page.responses.length = 0
    await play(page, 100)
    expect(page.last("output")).toBeUndefined()
  })

  it("is superseded by a later one: of ten sent together, only the last takes effect @slow", async () => {
    const page = await crashed()
    const before = page.forks
    for (let i = 1; i <= 10; i++) page.send({ type: "seek", at: second(60 + 4 * i) })
    await page.advance(50)
    expect((await page.frame()).now).toBe(second(100))
    expect(page.forks - before).toBeLessThanOrEqual(2)
  })

  it("that precedes a fork is not superseded by a later seek @slow", async () => {
    const page = await crashed()
    page.send({ type: "seek", at: second(80) }, { type: "fork" }, { type: "seek", at: second(70) })
    await page.advance(50)
    expect(await page.frame()).toMatchObject({ now: second(70), branch: 2, end: second(80) })
  })

  it("to an invalid time or branch is refused and changes nothing @medium", async () => {
    const page = await crashed()
    const { hash } = await page.record()
    page.send({ type: "seek", at: second(-1) }, { type: "seek", at: second(1), branch: 7 })
    await page.advance()
    page.send(
      { type: "branch/delete", branch: 1 },
      { type: "branch/delete", branch: 9 },
      { type: "branch/name", branch: 9, name: "x" },
      { type: "compare", id: 1, branch: 1 },
    )
    await page.advance()
    expect(
      page.responses
        .filter(({ type }) => type === "refused")
        .map(
          (response) =>
            response.type === "refused" && [response.why.say, ...Object.values(response.why.about)].join(" "),
        ),
    ).toEqual([
      "moment/none -1000000",
      "branch/none 7",
      "branch/shown",
      "branch/none 9",
      "branch/none 9",
      "branch/same",
    ])
    // A refused comparison is flagged with `compared`, so that the page shows no error. It is not the user's mistake,
    // because the page may request a comparison while its world is being replaced.
    expect(page.responses.findLast(({ type }) => type === "refused")).toMatchObject({ compared: true })
    expect((await page.record()).hash).toBe(hash)
  })
})

describe("a saved world", () => {
  it("reopens at the same time, with the same hash, branches and event log @slow", async () => {
    const page = await crashed()
    await seek(page, 90)
    page.send({ type: "act", action: { type: "host/hang", host: "node-3" } })
    await play(page, 60)
    const { saved } = await roundTrip<SaveResponse>(page, { type: "save", id: 1 }, "saved")
    const lines = linesOf(page.responses)
    const timeline = timelineOf(page)
    const again = new FakePage()
    again.send(
      { type: "open", id: 0, from: { type: "saved", saved: JSON.parse(JSON.stringify(saved)) } },
      { type: "frame", watch: [] },
    )
    while (!again.last("opened")) {
      await again.advance(20)
      await again.frame()
    }
    expect(again.last("opened")).toEqual({ type: "opened", id: 0, engine: saved.engine, same: true, view: {} })
    const frame = await read(again)
    expect(frame).toMatchObject({ branch: 2, now: saved.now, end: saved.now, playing: false })
    expect(framesOf(again.responses)[0]).toMatchObject({ skipping: true, now: 0, end: saved.now })
    const sorted = (all: readonly EventLogLine[]): readonly string[] =>
      all.map((line) => JSON.stringify({ ...line, id: 0 })).sort()
    expect(sorted(linesOf(again.responses))).toEqual(sorted(lines))
    expect(timelineOf(again)).toEqual(timeline)
    await seek(again, 10_000, 1)
    await again.advance(200)
    const { hash } = await again.record()
    await seek(page, 10_000, 1)
    expect((await page.record()).hash).toBe(hash)
  })

  it("opens from a link at the same time, with the sender's view @slow", async () => {
    const page = await crashed()
    await seek(page, 70)
    const view = { selection: "nodes/node-2" }
    page.send({ type: "share", view })
    while (!page.last("shared")) await page.advance()
    const { link } = page.last("shared") as Shared
    const again = new FakePage()
    again.send({ type: "open", id: 0, from: { type: "link", link: `https://example.org/#${link ?? ""}` } })
    while (!again.last("opened")) await again.advance(20)
    expect(again.last("booted")).toMatchObject({ until: second(70) })
    expect(again.last("opened")).toMatchObject({ same: true, view })
    expect(await again.record()).toMatchObject({ now: second(70), hash: (await page.record()).hash })
  })

  it("reports a history whose hash does not match @slow", async () => {
    const page = await crashed()
    const { saved } = await roundTrip<SaveResponse>(page, { type: "save", id: 1 }, "saved")
    const again = new FakePage()
    again.send({ type: "open", id: 0, from: { type: "saved", saved: { ...saved, hash: "0".repeat(16) } } })
    while (!again.last("opened")) await again.advance(20)
    expect((again.last("opened") as Opened).same).toBe(false)
  })

  it("leaves the open world unchanged if it cannot be read @medium", async () => {
    const page = await new FakePage().boot()
    const { saved } = await roundTrip<SaveResponse>(page, { type: "save", id: 1 }, "saved")
    const bad: readonly unknown[] = [
      { ...saved, version: 3 },
      { ...saved, branch: 9 },
      { ...saved, topology: { colour: "red" } },
      { ...saved, branches: 7 },
      { ...saved, branches: [{ ...saved.branches[0], parent: 4 }] },
    ]
    for (const each of bad) page.send({ type: "open", id: 0, from: { type: "saved", saved: each } })
    page.send(
      { type: "open", id: 0, from: { type: "link", link: "#orrery1.q83vASNFZ4mrze8B" } },
      { type: "open", id: 0, from: { type: "file", text: "<script>" } },
    )
    await page.advance(20)
    expect(
      page.responses.flatMap((response) => (response.type === "refused" && response.unopened ? [response.why] : [])),
    ).toHaveLength(bad.length + 2)
    expect((await page.frame()).now).toBe(second(60))
  })
})

describe("two branches", () => {
  it("are compared by their differing tolerationSeconds and by the Pods that result @slow", async () => {
    const page = await new FakePage().boot()
    page.send({ type: "run", run: "1", line: "kubectl apply -f -", stdin: web, follow: false })
    await play(page, 30)
    const { now } = await page.frame()
    const crash = { type: "act", action: { type: "host/crash", host: "node-2" } } as const
    page.send(crash)
    // Leave the branch before the cluster notices the crash, so that the comparison has to run it further.
    await play(page, 5)
    await seek(page, now / 1e6)
    page.send({
      type: "run",
      run: "2",
      line: "kubectl apply -f -",
      stdin: web.replace(
        "spec: {containers",
        "spec: {tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30}], containers",
      ),
      follow: false,
    })
    await play(page, 30)
    page.send(crash)
    await play(page, 170)
    const { hash } = await page.record()
    const compared = await roundTrip<Compared>(page, { type: "compare", id: 5, branch: 1 }, "compared")
    expect(compared).toMatchObject({ id: 5, branches: [2, 1], more: 0 })
    expect(compared.differences.find(({ key }) => key === "deployments/default/web")?.fields).toContainEqual({
      path: "spec.template.spec.tolerations",
      first: expect.stringMatching(/"tolerationSeconds":30/),
    })
    expect(compared.differences.filter(({ kind }) => kind === "Pod").map(({ only }) => only)).toEqual(
      expect.arrayContaining(["first", "second"]),
    )
    expect(compared.differences.every(({ kind }) => kind !== "Event")).toBe(true)
    expect(compared.ready.map(({ values }) => values.at(-1))).toEqual([3, 2])
    expect((await page.record()).hash).toBe(hash)
    // If the other branch has run past the current time, its count of ready Pods is reported up to that branch's end.
    await seek(page, now / 1e6 + 4, 1)
    const early = await roundTrip<Compared>(page, { type: "compare", id: 6, branch: 2 }, "compared")
    expect(early).toMatchObject({
      id: 6,
      at: now + 4e6,
      ready: [{}, compared.ready[0]],
      histories: [{}, { until: compared.at / 1e6 }],
    })
  })
})
