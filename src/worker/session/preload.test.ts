import { beforeAll, describe, expect, test } from "vitest"
import { micros, seconds, type Micros } from "../../core/base/time.ts"
import { stagedIncident } from "../../dev/testing/scenario-fixtures.ts"
import { FakePage } from "../fixtures/page.ts"
import type { Frame, WorkerRequest } from "../protocol/protocol.ts"
import type { SnapshotBytes } from "../protocol/snapshot.ts"
import { headStart } from "../protocol/time.ts"
import { openingSnapshot } from "./opening-snapshot.ts"

const incident = {
  seed: 1,
  topology: { nodes: 1 },
  scenario: { type: "play/start", script: stagedIncident, seed: 7 },
} as const
const preload = { type: "preload", ...incident } as const
const justStarted = micros(headStart + 1)

/** Opens the incident paused, and returns its first frame. */
async function boot(page: FakePage, change: object = {}): Promise<Frame> {
  page.send({ type: "boot", id: 0, ...incident, ...change }, { type: "pace", playing: false, speed: 1 })
  while (!page.last("booted")) await page.advance()
  return page.frame()
}

async function pageAfter(...requests: readonly WorkerRequest[]): Promise<FakePage> {
  const page = new FakePage(1)
  page.send(...requests)
  await page.advance()
  return page
}

/** Repairs the incident and rewinds into its past. Returns all that a save, a link or a grader would get. */
async function outcomeOf(page: FakePage): Promise<object> {
  const seek = async (at: Micros): Promise<Frame> => {
    page.send({ type: "seek", at, beyond: true })
    await page.advance()
    return page.frame()
  }
  await seek(seconds(100))
  page.send({ type: "run", run: "1", line: "kubectl scale deployment/web --replicas=3", follow: false })
  const { scenarioRun } = await seek(seconds(130))
  expect(scenarioRun?.points).toBe(10)
  while ((await page.frame()).lines.length > 0);
  const lines = page.responses.flatMap((response) => (response.type === "frame" ? response.lines : []))
  const eventLog = lines.map(({ at, say, subject }) => `${at} ${say} ${subject}`).toSorted()
  page.send({ type: "why", id: 2, question: { type: "object", key: "deployments/default/web" } })
  while (!page.last("explained")) await page.advance()
  const why = page.last("explained")?.explanation
  expect(why?.chains[0]?.titleKey).toBe("why>here")
  page.send({ type: "save", id: 1 })
  await seek(seconds(75))
  return { scenarioRun, eventLog, why, saved: page.last("saved")?.saved, past: await page.record() }
}

let expected: object

beforeAll(async () => {
  const page = await new FakePage(1).boot(incident.seed, incident.topology)
  page.send({ type: "play", input: incident.scenario })
  expected = await outcomeOf(page)
})

test("a scenario that starts with its cluster has the same history as one that starts after it @medium", async () => {
  const page = new FakePage(1)
  expect((await boot(page)).now).toBe(justStarted)
  expect(await outcomeOf(page)).toEqual(expected)
})

test("a preloaded scenario waits silently at its opening, and has the same history @medium", async () => {
  const page = await pageAfter(preload)
  expect(page.responses).toEqual([])
  page.send(preload)
  const { now, scenarioRun } = await boot(page)
  expect(scenarioRun).toMatchObject({ status: "playing", openedAt: now })
  expect(await outcomeOf(page)).toEqual(expected)
})

test("a scenario that is opened during its preload has the same history @medium", async () => {
  const page = new FakePage(1)
  page.send(preload)
  expect((await boot(page)).scenarioRun?.status).toBe("setting")
  expect(await outcomeOf(page)).toEqual(expected)
})

test.each([
  ["another seed", { scenario: { ...incident.scenario, seed: 8 } }],
  ["an invalid cluster", { topology: { nodes: -1 } }],
])("a preload with %s is ignored @slow", async (_, change) => {
  const page = await pageAfter({ ...preload, ...change })
  expect((await boot(page)).now).toBe(justStarted)
  expect(page.last("refused")).toBeUndefined()
})

test("opening another cluster discards the preload @slow", async () => {
  const page = await pageAfter(preload)
  await page.boot(1, { nodes: 1 })
  expect((await boot(page)).now).toBe(justStarted)
})

describe("a snapshot at the opening", () => {
  let snapshot: SnapshotBytes | undefined

  beforeAll(async () => {
    snapshot = await openingSnapshot(incident)
  })

  async function expectRestored(bytes: SnapshotBytes | undefined): Promise<void> {
    const page = new FakePage(1)
    const { now, scenarioRun } = await boot(page, { snapshot: bytes, openingSnapshotKey: "a" })
    expect([page.last("booted")?.restoredAt, scenarioRun?.openedAt]).toEqual([now, now])
    expect(await outcomeOf(page)).toEqual(expected)
    expect(page.last("snapshot")).toBeUndefined()
  }

  test.each([
    ["a first attempt", []],
    ["a preloaded attempt", [preload]],
  ])("from %s has the same history @slow", async (_, requests) => {
    const page = await pageAfter(...requests)
    page.send({ type: "boot", id: 0, ...incident, openingSnapshotKey: "a" })
    while (!page.last("snapshot")) await page.advance()
    await expectRestored(page.last("snapshot")?.snapshot)
  })

  test("from a site has the same history @medium", () => expectRestored(snapshot))

  test.each([
    ["another script", { scenario: { ...incident.scenario, script: { ...stagedIncident, past: "21s" } } }],
    ["another seed", { scenario: { ...incident.scenario, seed: 8 } }],
    ["an exam", { scenario: { ...incident.scenario, student: "Ada" } }],
    ["another cluster", { seed: 2 }],
    ["damaged bytes", { snapshot: new Uint8Array([1, 2]) }],
  ])("is ignored for %s @slow", async (_, change) => {
    const page = new FakePage(1)
    await boot(page, { snapshot, ...change })
    expect(page.last("booted")).not.toHaveProperty("restoredAt")
  })
})
