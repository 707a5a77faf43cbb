import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import type { WrittenScript } from "../../world/scenarios/script/written.ts"
import { FakePage } from "../fixtures/page.ts"
import type { WorkerRequest } from "../protocol/protocol.ts"
import { levelHint } from "../protocol/scenario.ts"

const script: WrittenScript = {
  knowledge: "Commands",
  timeline: [
    { name: "stop", at: "1s", reveal: "OnGoal", fault: { kind: "KubeletDown", target: { names: ["node-1"] } } },
  ],
  goals: [{ name: "fixed", within: "3m", points: 10, expect: "exists('Namespace', 'fixed')" }],
}

async function startAttempt(): Promise<FakePage> {
  const page = await new FakePage(1).boot(1, { profile: 3, zones: 1, nodes: 1 })
  page.send({ type: "play", input: { type: "play/start", script, attempt: { startedAt: 1, number: 1 } } })
  await settle(page, { type: "seek", at: seconds(70), beyond: true })
  return page
}

/** Sends requests, and lets the wall clock run until the cluster has stopped. */
async function settle(page: FakePage, ...requests: readonly WorkerRequest[]) {
  page.send(...requests)
  for (;;) {
    await page.advance(200, 50)
    const { playing, skipping, now } = await page.frame()
    const frames = page.responses.filter((each) => each.type === "frame")
    const run = frames.findLast(({ scenarioRun }) => scenarioRun)?.scenarioRun
    if ((playing || skipping) && run?.endedAt === undefined) continue
    return { now, run, policy: frames.findLast(({ policy }) => policy)?.policy }
  }
}

test("refuses what would show the answer, and what grading would leave out @slow", async () => {
  const page = await startAttempt()
  const requests: readonly WorkerRequest[] = [
    { type: "knowledge", level: "Everything", run: seconds(60) },
    { type: "play", input: { type: "play/reveal" } },
    { type: "play", input: { type: "play/recover", cue: "stop" } },
    { type: "play", input: { type: "play/start", script: {} } },
    { type: "act", action: { type: "host/restart", host: "node-1" } },
    { type: "act", action: { type: "traffic/stop", id: "users" } },
    { type: "peek", id: 1, line: "kubectl get nodes" },
  ]
  const { policy } = await settle(page, ...requests)
  const refusals = page.responses.filter((each) => each.type === "refused")
  expect(refusals.map(({ why }) => why.say)).toEqual(requests.map(() => "assigned/off"))
  expect(policy?.level).toBe("Commands")
})

test("a rewind stops at the start of the run @slow", async () => {
  const { now, run } = await settle(await startAttempt(), { type: "seek", at: seconds(10) }, { type: "fork" })
  expect([now, run?.attempt?.number]).toEqual([run?.begunAt, 1])
})

test("the whole cluster is a hint that costs 30% of the points @slow", async () => {
  const { run, policy } = await settle(
    await startAttempt(),
    { type: "play", input: { type: "play/hint", hint: levelHint } },
    { type: "run", run: "a", line: "kubectl create namespace fixed", stdin: "", follow: false },
    { type: "seek", at: seconds(72), beyond: true },
  )
  expect(policy?.level).toBe("Everything")
  expect(run?.hints).toMatchObject([{ cost: 3, reveals: "Everything" }])
  expect(run?.points).toBe(7)
})

test("a fast-forward stops a minute before the time limit, until the student confirms it @slow", async () => {
  const page = await startAttempt()
  const fast = { type: "pace", playing: true, speed: 100 } as const
  const held = await settle(page, fast)
  expect(held.now).toBe(Number(held.run?.goals[0]?.openedAt) + seconds(120))
  for (const request of [fast, { type: "skip", to: "busy" }, { type: "skip", to: "interesting" }] as const)
    expect((await settle(page, request)).now).toBe(held.now)
  expect(page.responses.filter(({ type }) => type === "held")).toHaveLength(4)
  expect((await settle(page, { ...fast, confirmed: "endRun" })).run?.status).toBe("failed")
})

test("the page can withhold the debrief of a run that has ended, until it asks for it @slow", async () => {
  const page = await startAttempt()
  await settle(page, { type: "play", input: { type: "play/end" } }, { type: "seek", at: seconds(75), beyond: true })
  const shown = { run: { curtain: "over" }, policy: { level: "Everything" } }
  expect(await settle(page, { type: "withhold", attempts: [2] })).toMatchObject(shown)
  expect(await settle(page, { type: "withhold", attempts: [1] })).toMatchObject({
    run: { curtain: "down", isWithheld: true },
    policy: { level: "Commands" },
  })
  expect(await settle(page, { type: "debrief" })).toMatchObject(shown)
})
