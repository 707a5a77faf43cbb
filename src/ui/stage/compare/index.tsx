import { lazyComponent } from "../../widgets/lazy.tsx"

/** The branch comparison, loaded on demand. */
export const Compare = lazyComponent(async () => (await import("./comparison.tsx")).Comparison, {
  placeholder: "comparison>waiting",
})
