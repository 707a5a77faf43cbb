import { currentTier, runsEveryCase } from "../../tooling/test-tiers.ts"

/** The number of cases for a property test. A long run takes twice as many as a slow one, unless it takes every case. */
export const caseCount = (every: number, slow: number = Math.ceil(every / 4), quick: number = slow): number =>
  runsEveryCase ? every : { long: Math.min(every, 2 * slow), slow, medium: quick, quick }[currentTier]
