import { expect, test } from "vitest"
import { seconds } from "../../../../core/base/time.ts"
import { milestonesOf } from "./milestones.ts"

test("a lucky run of successes does not put the mitigation before the command that caused it", () => {
  const run = { begunAt: 0, timeToMitigate: seconds(9) }
  const changes = [{ at: seconds(11), line: "kubectl rollout undo deployment/web" }]
  expect(milestonesOf(run as never, undefined, changes as never).map(({ type }) => type)).toEqual([
    "command",
    "mitigated",
  ])
})
