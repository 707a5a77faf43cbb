import { goalSubject, outageCostSubject } from "../../world/cluster/outcomes.ts"
import type { GradedRun } from "../protocol/grading.ts"
import type { Replayed } from "./replay.ts"
import type { Submitted } from "./result.ts"

/**
 * The points of a run according to its file. A goal that was undecided when it was saved counts as in the replay. So
 * does the cost of outages in a recording of 0.3.0, which did not store it.
 */
export function recordedPointsOf(
  { saved, claims }: Submitted,
  { final }: Replayed,
  { goals, hintCost }: Pick<GradedRun, "goals" | "hintCost">,
): number {
  const states = goals.map(({ name }) => saved.outcomes?.state[goalSubject(name)] ?? "undecided")
  const hadEnded = !states.includes("undecided")
  if (hadEnded && typeof claims?.points === "number") return claims.points
  const passed = goals.filter((goal, i) => (states[i] === "undecided" ? goal.passed : states[i] === "passed"))
  const earned = passed.reduce((sum, { pointsMax }) => sum + pointsMax, 0)
  const outageCost = Number.parseFloat(saved.outcomes?.state[outageCostSubject] ?? "")
  return Math.max(0, earned - hintCost - (hadEnded && outageCost >= 0 ? outageCost : (final.ownOutages?.cost ?? 0)))
}
