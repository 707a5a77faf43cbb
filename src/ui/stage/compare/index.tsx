import { lazyComponent } from "../../widgets/lazy.tsx"

/** The branch comparison and its chart library, loaded on demand. */
export const Compare = lazyComponent(async () => (await import("./comparison.tsx")).Comparison, {
  placeholder: "comparison>waiting",
})
