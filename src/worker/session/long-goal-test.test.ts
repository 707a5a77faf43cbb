import { expect, onTestFinished, test } from "vitest"
import { setProgressListener } from "../../core/base/progress.ts"
import { micros, seconds } from "../../core/base/time.ts"
import { FakePage } from "../fixtures/page.ts"
import type { WorkerRequest } from "../protocol/protocol.ts"

const script = { goals: [{ name: "lasts", expect: "elapsed > duration('1s')", test: [{ wait: "3m" }] }] }

/** Stops in the microsecond before the goal's test. */
async function beforeTest(): Promise<FakePage> {
  const page = await new FakePage(1).boot(1, { nodes: 1 })
  page.send({ type: "play", input: { type: "play/start", script } })
  let before = await page.frame()
  const start = before.now - (before.now % seconds(1))
  for (let tick = 1; tick < 300; tick++) {
    page.send({ type: "seek", at: micros(start + tick * 100_000), beyond: true })
    const after = await page.frame()
    if (after.eventsHandled - before.eventsHandled > 2_000) {
      page.send({ type: "seek", at: before.now })
      await page.advance()
      return page
    }
    before = after
  }
  throw new Error("The goal's test did not run.")
}

const branch = { type: "fork", name: "now" } as const
const command = { type: "run", run: "a", line: "true", shell: "main", follow: false } as const

test.each<[string, WorkerRequest[]]>([
  ["a command", [branch, command]],
  ["a command in the past", [command]],
  ["a single step", [branch, { type: "step" }]],
])("the engine does not look hung while %s waits for a goal's test @slow", async (_, requests) => {
  const page = await beforeTest()
  let reports = 0
  setProgressListener(() => reports++)
  onTestFinished(() => setProgressListener(undefined))
  page.send(...requests)
  await page.advance()
  expect(reports).toBeGreaterThan(2_000)
})
