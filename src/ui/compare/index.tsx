import { late } from "../late.tsx"

/** The branch comparison and its chart library, loaded on demand. */
export const Compare = late(async () => (await import("./comparison.tsx")).Comparison, {
  waiting: "comparison>waiting",
})
