// @slow
import { expect, test } from "vitest"
import { micros, seconds } from "../../core/base/time.ts"
import { stagedIncident } from "../../dev/testing/scenario-fixtures.ts"
import { openCluster } from "../fixtures/diagram.ts"

test("a command is refused in a scenario's past and before it, and runs from the opening on", async () => {
  const cluster = await openCluster({ nodes: 1 })
  const { scenarioRun } = await cluster.after(
    { type: "play", input: { type: "play/start", script: stagedIncident } },
    50,
  )
  const { begunAt = 0, openedAt = 0 } = scenarioRun ?? {}
  const branchAfterCommandAt = async (at: number): Promise<number> => {
    cluster.page.send({ type: "seek", at: micros(at) })
    await cluster.page.advance()
    return (await cluster.run("kubectl delete deployment web", 0)).branch
  }
  expect(await branchAfterCommandAt(begunAt - seconds(1))).toBe(1)
  expect(await branchAfterCommandAt(openedAt - seconds(15))).toBe(1)
  expect(cluster.page.last("refused")).toMatchObject({ why: { say: "scenario/past" }, next: "present" })
  expect(await branchAfterCommandAt(openedAt)).toBe(2)
})
