import { expect, test } from "vitest"
import { seconds, type Micros } from "../../core/base/time.ts"
import { FakePage } from "../fixtures/page.ts"
import { web } from "../fixtures/web.ts"

/** The keys of the objects and traffic flows that the page shows after a seek. */
async function shownAt(page: FakePage, at: Micros): Promise<readonly string[]> {
  page.send({ type: "seek", at, beyond: true })
  while ((await page.frame()).now !== at);
  for (let i = 0; i < 4; i++) await page.frame()
  const objects = new Set<string>()
  let flows: readonly string[] = []
  for (const frame of page.responses) {
    if (frame.type !== "frame") continue
    for (const key of frame.gone) objects.delete(key)
    for (const { name } of frame.nodes) objects.add(`nodes/${name}`)
    for (const { key } of [...frame.pods, ...frame.resources]) objects.add(key)
    flows = frame.traffic?.ids ?? flows
  }
  return [...objects, ...flows.map((id) => `flows/${id}`)].toSorted()
}

async function withTraffic(workers: 1 | 2): Promise<FakePage> {
  const page = await new FakePage(workers).boot(1, { nodes: 1 })
  const flow = {
    id: "web",
    target: "web",
    from: "inside",
    rate: 1,
    path: "/",
    timeoutMillis: 2_000,
    keepAlive: false,
  } as const
  page.send(
    { type: "run", run: "1", line: "kubectl apply -f -", stdin: web, follow: false },
    { type: "act", action: { type: "traffic/start", ...flow } },
  )
  return page
}

async function reopened(original: FakePage): Promise<FakePage> {
  await shownAt(original, seconds(780))
  original.send({ type: "save", id: 1, snapshotKey: "a" })
  while (!original.last("snapshot")) await original.advance()
  const saved = original.last("saved")?.saved
  if (!saved) throw new Error("the cluster was not saved")
  const page = new FakePage(1)
  page.send({ type: "open", id: 0, from: { type: "saved", saved }, snapshot: original.last("snapshot")?.snapshot })
  while (!page.last("opened")) await page.advance()
  expect(page.last("booted")?.restoredAt).toBe(seconds(780))
  return page
}

test.each<[string, () => Promise<FakePage>]>([
  ["in one worker", () => withTraffic(1)],
  ["in two workers", () => withTraffic(2)],
  ["restored from a snapshot", async () => reopened(await withTraffic(1))],
])("a seek to the start shows no later objects or traffic: %s @slow", { timeout: 60_000 }, async (_, open) => {
  const page = await open()
  const later = await shownAt(page, seconds(790))
  expect(later).toEqual(expect.arrayContaining(["nodes/node-1", "deployments/default/web", "flows/web"]))
  expect(await shownAt(page, seconds(0))).toEqual([])
  expect(await shownAt(page, seconds(1))).not.toContain("nodes/node-1")
  expect(await shownAt(page, seconds(790))).toEqual(later)
})

test("a seek within an etcd outage keeps the last known objects @slow", { timeout: 60_000 }, async () => {
  const page = await withTraffic(1)
  await shownAt(page, seconds(80))
  page.send({ type: "act", action: { type: "host/crash", host: "control-plane" } })
  const during = await shownAt(page, seconds(100))
  expect(page.last("refused")).toBeUndefined()
  expect(during).toContain("deployments/default/web")
  expect(await shownAt(page, seconds(90))).toEqual(during)
})
