import { beforeAll, describe, expect, test } from "vitest"
import { minutes, seconds, type Micros } from "../../core/base/time.ts"
import { headStart } from "../../world/cluster/epoch.ts"
import { readTopology, type Topology } from "../../world/cluster/topology.ts"
import type { WorkerRequest, WorkerResponse } from "../protocol/protocol.ts"
import type { SnapshotBytes } from "../protocol/snapshot.ts"
import type { Saved, Source } from "../protocol/time.ts"
import { FakePage } from "../fixtures/page.ts"
import { bootSnapshot } from "./boot-snapshot.ts"

const topology = { nodes: 1 }

/** Sends a request, and waits for a new response of this type. */
async function ask<T extends WorkerResponse["type"]>(
  page: FakePage,
  request: WorkerRequest,
  type: T,
): Promise<Extract<WorkerResponse, { readonly type: T }>> {
  const before = page.last(type)
  page.send(request)
  for (;;) {
    await page.advance()
    expect(page.last("failed") ?? page.last("refused")).toBeUndefined()
    const response = page.last(type)
    if (response && response !== before) return response
  }
}

async function seek(page: FakePage, at: Micros): Promise<void> {
  page.send({ type: "seek", at, beyond: true })
  while ((await page.frame()).now !== at);
}

const linesOf = (page: FakePage): readonly string[] =>
  page.responses.flatMap((response) =>
    response.type === "frame" ? response.lines.map(({ at, say, subject }) => `${at} ${say} ${subject}`) : [],
  )

describe("a saved cluster", () => {
  let original: FakePage
  let saved: Saved
  let snapshot: SnapshotBytes
  const snapshotAt = minutes(13)
  const pastAt = minutes(12)
  let pastHash: string

  beforeAll(async () => {
    original = await new FakePage(1).boot(1, topology)
    original.send({ type: "run", run: "1", line: "kubectl run web --image=nginx", follow: false })
    await seek(original, pastAt)
    pastHash = (await original.record()).hash
    await seek(original, snapshotAt)
    snapshot = (await ask(original, { type: "save", id: 1, snapshotKey: "a" }, "snapshot")).snapshot
    original.send({ type: "run", run: "2", line: "kubectl run db --image=redis", follow: false })
    await seek(original, minutes(14))
    saved = (await ask(original, { type: "save", id: 2 }, "saved")).saved
  })

  async function reopen(): Promise<FakePage> {
    const page = new FakePage(1)
    const opened = await ask(page, { type: "open", id: 0, from: { type: "saved", saved }, snapshot }, "opened")
    expect([page.last("booted")?.restoredAt, opened.same]).toEqual([snapshotAt, true])
    return page
  }

  test("opens from an older snapshot with its event log and timeline, and needs no new one @medium", async () => {
    const page = await reopen()
    for (const each of [page, original]) await each.advance(300, 300)
    const [frame, expected] = [await page.frame(), await original.frame()]
    expect(frame.timeline).toEqual(expected.timeline)
    const pods = [...frame.pods, ...(await page.frame()).pods, ...(await page.frame()).pods]
    expect(pods.map(({ name }) => name)).toEqual(expect.arrayContaining(["web", "db"]))
    expect(linesOf(page)).toEqual(linesOf(original))
    page.send({ type: "save", id: 1, snapshotKey: "a" })
    await page.advance(20)
    expect(page.last("snapshot")).toBeUndefined()
  })

  test("explains and rewinds to what happened before the snapshot @medium", async () => {
    const page = await reopen()
    const why = { type: "why", id: 1, question: { type: "object", key: "pods/default/web" } } as const
    const { explanation } = await ask(page, why, "explained")
    expect(JSON.stringify(explanation)).toContain("kubectl run web")
    await seek(page, pastAt)
    expect((await page.record()).hash).toBe(pastHash)
  })

  const asSaved = (changes: Partial<Saved>): Source => ({ type: "saved", saved: { ...saved, ...changes } })
  const edited = (from: string, to: string): Source => asSaved(JSON.parse(JSON.stringify(saved).replace(from, to)))

  test.each<[string, () => { readonly from?: Source; readonly bytes?: SnapshotBytes }]>([
    ["a damaged snapshot", () => ({ bytes: snapshot.with(5_000, (snapshot[5_000] ?? 0) ^ 1) })],
    ["a truncated snapshot", () => ({ bytes: snapshot.slice(0, -100) })],
    ["an earlier time", () => ({ from: asSaved({ now: pastAt }) })],
    ["another seed", () => ({ from: asSaved({ seed: 2 }) })],
    ["another topology", () => ({ from: edited('"clientLimits":true', '"clientLimits":false') })],
    ["another command", () => ({ from: edited("run web", "run api") })],
    ["one more command before the snapshot", () => ({ from: edited(`"at":${snapshotAt + 1}`, `"at":${snapshotAt}`) })],
    ["a file", () => ({ from: { type: "file", text: JSON.stringify(saved) } })],
  ])("is replayed given %s @slow", async (_, given) => {
    const { from = asSaved({}), bytes = snapshot } = given()
    const responses = await firstResponses({ type: "open", id: 0, from, snapshot: bytes })
    expect(responses).toMatchObject([{ type: "booted" }])
    expect(responses[0]).not.toHaveProperty("restoredAt")
  })

  test("is replayed if another engine saved it @slow", async () => {
    const from = asSaved({ engine: "0123456789abcdef" })
    expect(await ask(new FakePage(1), { type: "open", id: 0, from, snapshot }, "booted")).not.toHaveProperty(
      "restoredAt",
    )
  })
})

/** The responses to a request that opens a world, which is never run. */
async function firstResponses(request: WorkerRequest): Promise<readonly WorkerResponse[]> {
  const page = new FakePage(1)
  page.send(request)
  await expect.poll(() => page.responses.length, { interval: 5 }).toBeGreaterThan(0)
  return page.responses
}

test("a new cluster is the same whether it boots or starts from the site's snapshot @medium", async () => {
  const snapshot = await bootSnapshot(readTopology(topology) as Topology)
  const [booted, restored] = [new FakePage(1), new FakePage(1)]
  const request = { type: "boot", id: 0, seed: 1, topology, start: { until: headStart, resume: false } } as const
  await ask(booted, request, "arrived")
  await ask(restored, { ...request, snapshot }, "arrived")
  expect(restored.last("booted")?.restoredAt).toBe(headStart)
  for (const page of [booted, restored]) await seek(page, seconds(90))
  expect((await restored.record()).hash).toBe((await booted.record()).hash)
  expect(linesOf(restored)).toEqual(linesOf(booted))
})

test("a command that is sent while a saved cluster is replayed runs when the replay ends @medium", async () => {
  const original = await new FakePage(1).boot(1, topology)
  await seek(original, minutes(2))
  const { saved } = await ask(original, { type: "save", id: 1 }, "saved")
  const page = new FakePage(1)
  page.send({ type: "open", id: 1, from: { type: "saved", saved } })
  await ask(page, { type: "run", run: "1", line: "echo early", follow: false }, "opened")
  await page.advance()
  const { saved: after } = await ask(page, { type: "save", id: 2 }, "saved")
  expect(after.branches).toHaveLength(1)
  expect(JSON.stringify(after.branches)).toContain("echo early")
})
