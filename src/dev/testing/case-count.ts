import { currentTier } from "../../tooling/test-tiers.ts"

/** The number of cases for a slow property test: `full` in `npm run test:long`, and `quick` otherwise. */
export const caseCount = (full: number, quick: number = Math.ceil(full / 4)): number =>
  currentTier === "long" ? full : quick
