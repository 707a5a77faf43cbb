import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import type { WrittenScript } from "../../world/scenarios/script/written.ts"
import { FakePage } from "../fixtures/page.ts"
import type { WorkerRequest } from "../protocol/protocol.ts"

/** The fault shows from the fifth to the tenth second. */
const script: WrittenScript = {
  goals: [{ name: "up", within: "5m", stable: "1m", expect: "elapsed < duration('5s') || elapsed > duration('10s')" }],
}
const until = (at: number): WorkerRequest => ({ type: "seek", at: seconds(at), beyond: true })
const act: WorkerRequest = { type: "run", run: "1", line: "true", follow: false }

async function goalAfter(page: FakePage, ...requests: readonly WorkerRequest[]): Promise<unknown> {
  page.send(...requests)
  await page.advance()
  const goal = (await page.frame()).scenarioRun?.goals[0]
  return goal && { holds: goal.holdsSince !== undefined, awaitsFault: goal.awaitsFault === true }
}

async function started(): Promise<FakePage> {
  const page = await new FakePage(1).boot(1, { profile: 3, nodes: 1 })
  page.send({ type: "play", input: { type: "play/start", script } })
  return page
}

test("a goal is not about to pass before its fault has had an effect, whatever the learner does @medium", async () => {
  expect(await goalAfter(await started(), until(61), act, until(63))).toEqual({ holds: true, awaitsFault: true })
})

test("in a lull of the fault, a goal is about to pass only once the learner has acted @medium", async () => {
  const page = await started()
  expect(await goalAfter(page, until(75))).toEqual({ holds: true, awaitsFault: true })
  expect(await goalAfter(page, act, until(76))).toEqual({ holds: true, awaitsFault: false })
})
