import { beforeAll, describe, expect, it } from "vitest"
import { micros, type Micros } from "../../core/base/time.ts"
import { openCatalogue } from "../../messages/catalogue.ts"
import { lineText } from "../../messages/format.ts"
import type { Question, Explanation } from "../../teaching/why/contract.ts"
import { FakePage } from "../fixtures/page.ts"
import { web } from "../fixtures/web.ts"
import type { WorkerResponse, Frame, EventLogLine, WorkerRequest, PodView } from "../protocol/protocol.ts"
import type { Explained, SaveResponse } from "../protocol/time.ts"

openCatalogue()
const second = (at: number): Micros => micros(at * 1_000_000)
let lastRequestId = 0

/** An explanation as text: each chain from effect to cause, with times in seconds since the start. */
function explanationLines(explanation: Explanation | undefined): readonly string[] {
  return (explanation?.chains ?? []).flatMap(({ titleKey, sentences }) => [
    titleKey,
    ...sentences.map((sentence) => `  ${(sentence.at / 1e6).toFixed(3)} ${lineText(sentence)}`),
  ])
}

async function why(page: FakePage, question: Question): Promise<Explanation | undefined> {
  const id = ++lastRequestId
  page.send({ type: "why", id, question })
  const isResponse = (response: WorkerResponse): response is Explained =>
    response.type === "explained" && response.id === id
  for (let i = 0; i < 2_000 && !page.responses.some(isResponse); i++) await page.advance()
  return page.responses.find(isResponse)?.explanation
}

/** Runs until the given time, pauses, and sends the requests. */
async function at(page: FakePage, seconds: number, ...requests: readonly WorkerRequest[]): Promise<void> {
  page.send({ type: "pace", playing: true, speed: 1000 })
  for (let frame = await page.frame(); frame.now < second(seconds); frame = await page.frame()) await page.advance(1)
  page.send({ type: "pace", playing: false, speed: 1 }, ...requests)
  await page.advance()
}

const framesOf = ({ responses }: FakePage): readonly Frame[] =>
  responses.filter((response) => response.type === "frame")
const linesOf = (page: FakePage): readonly EventLogLine[] => framesOf(page).flatMap(({ lines }) => lines)

async function podsOf(page: FakePage): Promise<readonly PodView[]> {
  for (let i = 0; i < 5; i++) await page.frame()
  const pods = new Map<string, PodView>()
  for (const frame of framesOf(page)) {
    for (const key of frame.gone) pods.delete(key)
    for (const pod of frame.pods) pods.set(pod.key, pod)
  }
  return [...pods.values()].filter(({ namespace }) => namespace === "default")
}

describe("the explanation of a Pod that replaced a deleted one @medium", () => {
  let page: FakePage
  let key: string
  let explanation: readonly string[]

  beforeAll(async () => {
    page = await new FakePage().boot()
    await at(page, 61, { type: "run", run: "1", line: "kubectl apply -f -", stdin: web, follow: false })
    await at(page, 90)
    const before = await podsOf(page)
    await at(page, 100, { type: "run", run: "2", line: `kubectl delete pod ${before[0]?.name ?? ""}`, follow: false })
    await at(page, 150)
    key = (await podsOf(page)).find(({ createdAt }) => createdAt > second(95))?.key ?? ""
    explanation = explanationLines(await why(page, { type: "object", key }))
  })

  it("traces its creation to the delete command, and its placement to the scheduler", () => {
    const [here, placed] = [explanation.indexOf("why>here"), explanation.indexOf("why>placed")]
    const chain = explanation.slice(here + 1, placed)
    expect(chain[0]).toMatch(/^ {2}10\d\.\d{3} .*Pod \S+ created/)
    expect(chain.join("\n")).toMatch(/ReplicaSet controller: .*has 2 of 3 desired Pods/)
    expect(chain.at(-1)).toMatch(/^ {2}100\.\d{3} You ran kubectl delete pod/)
    expect(explanation.slice(placed + 1).join("\n")).toMatch(/The scheduler/)
    // The explanation crosses workers: the kubelet runs in the second shard, and reacted to a message from the control
    // plane's shard.
    expect(explanation.slice(explanation.indexOf("why>state")).join("\n")).toMatch(
      /The kubelet on node-\d started container nginx in/,
    )
  })

  it("is the same when the past must be replayed, after a seek or after the saved cluster is reopened @slow", async () => {
    page.send({ type: "save", id: 1 })
    await page.advance()
    const { saved } = page.last("saved") as SaveResponse
    page.send({ type: "seek", at: second(120) }, { type: "seek", at: second(150) })
    await page.advance(20)
    expect(explanationLines(await why(page, { type: "object", key }))).toEqual(explanation)
    const again = new FakePage()
    again.send({ type: "open", id: 0, from: { type: "saved", saved } })
    while (!again.last("opened")) await again.advance(20)
    again.send({ type: "seek", at: second(149) }, { type: "seek", at: second(150) })
    await again.advance(50)
    expect(explanationLines(await why(again, { type: "object", key }))).toEqual(explanation)
  })

  it("is available for a log line and an in-flight message, and is undefined for unknown subjects @slow", async () => {
    const line = linesOf(page).find(({ say, subject }) => say === "pod/scheduled" && subject === key) as EventLogLine
    expect(explanationLines(await why(page, { type: "event", event: line.event, at: line.at })).at(-1)).toMatch(
      /You ran kubectl delete pod/,
    )
    const hop = framesOf(page)
      .flatMap(({ hops }) => hops)
      .findLast(({ id, label }) => id > 0 && label.startsWith("PUT")) ?? { id: 0, sentAt: second(0) }
    expect(explanationLines(await why(page, { type: "event", event: hop.id, at: hop.sentAt })).length).toBeGreaterThan(
      0,
    )
    expect(await why(page, { type: "object", key: "pods/default/nobody" })).toBeUndefined()
    expect(await why(page, { type: "event", event: -3, at: second(100) })).toBeUndefined()
  })

  it("says so if a seek interrupts it", async () => {
    page.send({ type: "seek", at: second(149) })
    await page.advance(20)
    const asked = why(page, { type: "object", key })
    page.send({ type: "seek", at: second(148) })
    expect(await asked).toBeUndefined()
    expect(page.last("explained")?.isInterrupted).toBe(true)
    page.send({ type: "seek", at: second(150) })
    await page.advance(20)
  })

  it("does not change the history @slow", async () => {
    const { hash } = await page.record()
    await why(page, { type: "object", key })
    page.send({ type: "seek", at: second(110) })
    await page.advance(20)
    await why(page, { type: "object", key })
    page.send({ type: "seek", at: second(150) })
    await page.advance(20)
    expect((await page.record()).hash).toBe(hash)
  })
})

it("traces an evicted Pod to the crash of its machine, however long ago it was @slow", async () => {
  const page = await new FakePage().boot()
  await at(page, 61, { type: "run", run: "1", line: "kubectl apply -f -", stdin: web, follow: false })
  await at(page, 90)
  const node = (await podsOf(page))[0]?.node ?? ""
  await at(page, 100, { type: "act", action: { type: "host/crash", host: node } })
  await at(page, 480)
  const deleting = linesOf(page).find(({ say }) => say === "pod/deleting") as EventLogLine
  const explanation = explanationLines(
    await why(page, { type: "event", event: deleting.event, at: deleting.at, revision: deleting.revision ?? 0 }),
  )
  expect(explanation.at(-1)).toBe(`  100.000 You crashed the machine ${node}.`)
  expect(
    explanationLines(await why(page, { type: "condition", key: `nodes/${node}`, condition: "Ready" })).at(-1),
  ).toBe(explanation.at(-1))
  // Many controllers react to a Pod that becomes unready. Each log line must be attributed to the controller that made
  // the write that the line reports.
  const fewer = linesOf(page).find(
    ({ say, at: checkpoint }) => say === "service/endpoints" && checkpoint > second(100),
  ) as EventLogLine
  expect(
    explanationLines(
      await why(page, { type: "event", event: fewer.event, at: fewer.at, revision: fewer.revision ?? 0 }),
    )[1],
  ).toMatch(/The EndpointSlice controller/)
})

it("reports etcd's loss of quorum, its cause and its recovery @slow", async () => {
  const page = await new FakePage().boot(1, { controlPlanes: 3, etcd: 3, nodes: 1 })
  await at(page, 61, { type: "act", action: { type: "host/crash", host: "control-plane-1" } })
  await at(page, 70, { type: "act", action: { type: "host/crash", host: "control-plane-2" } })
  await at(page, 80)
  const words = (): readonly string[] =>
    linesOf(page)
      .filter(({ say }) => say === "etcd/leaderless" || say === "etcd/led")
      .map((line) => lineText(line))
  expect(words()).toEqual([
    expect.stringContaining(
      "etcd: Quorum lost: the member on control-plane-3 cannot reach control-plane-1, control-plane-2",
    ),
  ])
  const lost = linesOf(page).find(({ say }) => say === "etcd/leaderless") as EventLogLine
  const explanation = explanationLines(await why(page, { type: "event", event: lost.event, at: lost.at }))
  expect(explanation.slice(2).map((each) => each.replace(/^ +\d+\.\d+ /, ""))).toEqual([
    "You crashed the machine control-plane-1.",
    "You crashed the machine control-plane-2.",
  ])
  await at(page, 90, { type: "act", action: { type: "host/restart", host: "control-plane-1" } })
  await at(page, 110)
  expect(words()).toHaveLength(2)
  expect(words()[1]).toMatch(/^etcd: Quorum restored: the member on control-plane-\d is the Raft leader/)
})
