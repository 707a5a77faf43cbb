// Invariants of the shared control loop. Checked in strict runs only.
import { assert } from "../../../core/base/assert.ts"
import type { Controller, Plan, View } from "./contract.ts"

/** Checks a plan before any of it is sent. `isHeld`: the key's previous writes are not yet all answered and observed. */
export function checkPlan(controller: Controller, key: string, view: View, plan: Plan, isHeld: boolean): void {
  assert(!isHeld, "a key was reconciled before its expectations were met", key)
  // The key would be reconciled at every microsecond, so that simulated time all but stops.
  if (plan.type === "wait") assert(plan.until >= view.now, "a controller waits for a time that has passed", key)
  if (plan.type !== "write" || !controller.checkWrites) return
  const { writes, afterwards, stages = [] } = plan
  controller.checkWrites(key, view, [...writes, ...(afterwards ? [afterwards] : []), ...stages.flat()])
}

export function checkExpectations(key: string, skippedTests: number): void {
  assert(skippedTests >= 0, "a controller got more responses than it sent writes", key)
}
