import { lazyComponent } from "../lazy.tsx"
import { useWorld } from "../engine/world.ts"

/** The Browser pane and its HTML sanitizer, loaded on demand. */
export const BrowserTab = lazyComponent(async () => (await import("./browser-pane.tsx")).BrowserPane, {
  placeholder: "late>coming",
  heavy: true,
})

const ResponseStrip = lazyComponent(async () => (await import("./response-strip.tsx")).ResponseStrip, {
  silent: true,
  heavy: true,
})

/** While the Browser pane is out of view, the responses to its auto-refresh show below the diagram. */
export function BrowserResponses() {
  const { autoRefresh, visits } = useWorld(({ browser }) => browser)
  return autoRefresh && <ResponseStrip visits={visits} />
}
