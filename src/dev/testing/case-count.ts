import { currentTier } from "../../tooling/test-tiers.ts"

/** The number of cases for a property test, given the number for a run of each tier. */
export const caseCount = (long: number, slow: number = Math.ceil(long / 4), quick: number = slow): number =>
  ({ long, slow, quick })[currentTier]
