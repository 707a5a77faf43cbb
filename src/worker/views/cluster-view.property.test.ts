import * as fc from "fast-check"
import { expect, it } from "vitest"
import { micros } from "../../core/base/time.ts"
import { FakePage } from "../fixtures/page.ts"
import { web } from "../fixtures/web.ts"
import type { WorkerResponse, Frame } from "../protocol/protocol.ts"
import type { SaveResponse } from "../protocol/time.ts"
import { caseCount } from "../../dev/testing/case-count.ts"

/**
 * The state that the page shows after applying the frames among these responses. Each frame holds the changes since the
 * previous one.
 */
function pageStateOf(responses: readonly WorkerResponse[]): unknown {
  const shown = new Map<string, unknown>()
  for (const response of responses) {
    if (response.type !== "frame") continue
    for (const key of response.gone) shown.delete(key)
    for (const host of response.hosts) shown.set(`hosts/${host.name}`, host)
    for (const node of response.nodes) shown.set(`nodes/${node.name}`, node)
    for (const each of [...response.pods, ...response.resources]) shown.set(each.key, each)
    for (const { key, object } of response.objects) shown.set(`watched ${key}`, object)
  }
  return [...shown].sort(([a], [b]) => (a < b ? -1 : 1))
}

const watched = ["deployments/default/web", "nodes/node-2", "leases/kube-node-lease/node-2", "pods/default/nobody"]

async function drainFrames(page: FakePage): Promise<Frame> {
  let frame = await page.frame(...watched)
  for (let i = 0; i < 4; i++) frame = await page.frame(...watched)
  return frame
}

async function play(page: FakePage, millis: number): Promise<void> {
  page.send({ type: "pace", playing: true, speed: 1000 })
  await page.advance(millis)
  page.send({ type: "pace", playing: false, speed: 1 })
  await drainFrames(page)
}

/**
 * Two branches: in one a node crashed and another was added; in the other the Deployment was scaled and then deleted.
 */
async function twoBranches(): Promise<FakePage> {
  const page = await new FakePage().boot()
  page.send({ type: "run", run: "1", line: "kubectl apply -f -", stdin: web, follow: false })
  await play(page, 30)
  page.send(
    { type: "act", action: { type: "host/crash", host: "node-2" } },
    { type: "act", action: { type: "topology/add-zone" } },
  )
  await play(page, 60)
  page.send({ type: "seek", at: micros(95_000_000) })
  await page.advance()
  page.send({ type: "run", run: "2", line: "kubectl scale deployment web --replicas=5", follow: false })
  await play(page, 30)
  page.send(
    { type: "run", run: "3", line: "kubectl delete deployment web", follow: false },
    { type: "act", action: { type: "link/partition", host: "node-3" } },
  )
  await play(page, 30)
  return page
}

it(
  "after any series of seeks, the page shows the same as a fresh page opened at that time @medium",
  { timeout: 120_000 },
  async () => {
    const page = await twoBranches()
    const { responses } = page
    const move = fc.record({
      at: fc.integer({ min: 20_000_000, max: 180_000_000 }),
      branch: fc.constantFrom(1, 2),
      steps: fc.nat({ max: 3 }),
      played: fc.constantFrom(0, 0, 3),
    })
    await fc.assert(
      fc.asyncProperty(fc.array(move, { minLength: 1, maxLength: 3 }), async (moves) => {
        for (const { at, branch, steps, played } of moves) {
          page.send({ type: "seek", at: micros(at), branch })
          await page.advance()
          for (let i = 0; i < steps; i++) page.send({ type: "step" })
          if (played > 0) await play(page, played)
          await page.frame(...watched)
        }
        // A step may stop between two events of the same microsecond. `record` runs the remaining events of that
        // microsecond.
        await page.record()
        const { now } = await drainFrames(page)
        page.send({ type: "save", id: 1 })
        await page.advance()
        const fresh = new FakePage()
        fresh.send({ type: "open", id: 0, from: { type: "saved", saved: (page.last("saved") as SaveResponse).saved } })
        while (!fresh.last("opened")) await fresh.advance(20)
        expect((await drainFrames(fresh)).now).toBe(now)
        expect(pageStateOf(responses)).toEqual(pageStateOf(fresh.responses))
        expect((await page.record()).hash).toBe((await fresh.record()).hash)
      }),
      { numRuns: caseCount(8, 2, 1) },
    )
  },
)
