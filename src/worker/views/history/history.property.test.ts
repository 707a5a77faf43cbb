import * as fc from "fast-check"
import { expect, test } from "vitest"
import { web } from "../../fixtures/web.ts"
import type { Frame, WorkerRequest, WorkerResponse } from "../../protocol/protocol.ts"
import { micros, minutes, seconds } from "../../../core/base/time.ts"
import { caseCount } from "../../../dev/testing/case-count.ts"
import type { ClusterHistory, Interval } from "../../../world/history/contract.ts"
import { FakePage } from "../../fixtures/page.ts"
import type { SaveResponse } from "../../protocol/time.ts"

const command = (line: string, stdin = ""): WorkerRequest => ({ type: "run", run: line, line, stdin, follow: false })

const step = fc.record({
  request: fc.constantFrom<WorkerRequest>(
    command("kubectl set image deployment/web nginx=nginx:1.28"),
    command("kubectl set image deployment/web nginx=nginx:missing"),
    command("kubectl scale deployment/web --replicas=1"),
    command("kubectl exec deploy/web -- nginx -s stop"),
    command("kubectl drain node-1 --ignore-daemonsets"),
    { type: "act", action: { type: "host/crash", host: "node-2" } },
    { type: "act", action: { type: "link/partition", host: "node-3" } },
  ),
  wait: fc.constantFrom(2, 10, 60),
})

async function seek(page: FakePage, at: number) {
  page.send({ type: "seek", at: micros(at), beyond: true })
  while ((await page.frame()).now !== at);
}

async function perform(page: FakePage, { request, wait }: { request: WorkerRequest; wait: number }) {
  const { now } = await page.frame()
  page.send(request)
  await seek(page, now + seconds(wait))
}

const framesOf = ({ responses }: FakePage) =>
  responses.filter((each: WorkerResponse): each is Frame => each.type === "frame")

async function historyOf(page: FakePage): Promise<ClusterHistory> {
  const historyRange = { type: "zoom", interval: { from: 60, until: 1_000 } } as const
  page.send({
    type: "frame",
    watch: [],
    diagram: { parts: ["history"], hiddenNamespaces: ["kube-system"], historyRange },
  })
  await page.advance()
  const facts = framesOf(page).findLast(({ diagram }) => diagram?.history)?.diagram?.history
  if (facts?.type !== "kept") throw new Error("there is no history")
  return facts.history
}

/** The Pods, and the unhealthy Nodes and machines, as the diagram's own observers report them. */
function clusterState(page: FakePage) {
  const states: Record<string, string | undefined> = {}
  for (const { gone, pods, nodes, hosts } of framesOf(page)) {
    for (const key of gone) delete states[key]
    for (const { key, namespace, status } of pods) if (namespace === "default") states[key] = status
    for (const { name, status } of nodes) states[`nodes/${name}`] = status === "unknown" ? "Unknown" : undefined
    for (const { name, condition, cut } of hosts)
      states[name] = condition === "down" ? "off" : cut ? "disconnected" : undefined
  }
  return states
}

function historyState({ lanes }: ClusterHistory, at: number) {
  const holds = ({ from, until }: Interval) => from <= at && at < until
  const states: Record<string, string | undefined> = {}
  for (const { key, name, type, spans, failures } of lanes) {
    const state = spans.find(holds)?.state
    if (type === "pod") states[key] = state?.replace(/^(Ready|Not ready)$/, "Running")
    if (type === "node")
      Object.assign(states, { [key]: state === "Unknown" ? state : undefined, [name]: failures.find(holds)?.failure })
  }
  return states
}

/** Rewinds to the instant of a change and to the one before it, where a wrong time would show. */
async function expectAgreement(page: FakePage, picks: readonly number[]) {
  const history = await historyOf(page)
  const changes = history.lanes
    .flatMap(({ spans, failures }) => [...spans, ...failures].flatMap(({ from, until }) => [from, until]))
    .filter((at) => history.from < at && at < history.until)
  for (const pick of picks)
    for (const offset of [-1, 0]) {
      const at = seconds(changes[pick % changes.length] ?? Number.NaN) + offset
      await seek(page, at)
      expect(historyState(history, at / 1e6)).toEqual(clusterState(page))
    }
  expect(await historyOf(page)).toEqual(history)
  await seek(page, seconds(history.until))
  return history
}

async function reload(page: FakePage, usesSnapshot: boolean) {
  page.send({ type: "save", id: 1, snapshotKey: usesSnapshot ? "a" : undefined })
  while (!page.last(usesSnapshot ? "snapshot" : "saved")) await page.advance()
  const reloaded = new FakePage(1)
  const { saved } = page.last("saved") as SaveResponse
  reloaded.send({ type: "open", id: 0, from: { type: "saved", saved }, snapshot: page.last("snapshot")?.snapshot })
  while (!reloaded.last("opened")) await reloaded.advance()
  expect(reloaded.last("booted")?.restoredAt !== undefined).toBe(usesSnapshot)
  return reloaded
}

test("a history agrees with the cluster rewound to its moments, also on a branch and after a reload @medium", async () => {
  const picks = fc.array(fc.nat(), { minLength: 3, maxLength: 3 })
  await fc.assert(
    fc.asyncProperty(
      fc.tuple(step, step, step),
      picks,
      fc.boolean(),
      async ([first, second, other], moments, usesSnapshot) => {
        const page = await new FakePage(1).boot()
        for (const each of [{ request: command("kubectl apply -f -", web), wait: 10 }, first, second])
          await perform(page, each)
        await expectAgreement(page, moments)
        await seek(page, seconds(71))
        await perform(page, other)
        // Only a longer history is worth a snapshot.
        if (usesSnapshot) await seek(page, minutes(13))
        const onBranch = await expectAgreement(page, moments)
        expect(await expectAgreement(await reload(page, usesSnapshot), moments)).toEqual(onBranch)
      },
    ),
    { numRuns: caseCount(12, 2, 1), endOnFailure: true },
  )
})
