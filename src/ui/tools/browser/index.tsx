import type { ReactNode } from "react"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { useWorld } from "../../cluster/engine/world.ts"

/** The Browser pane and its HTML sanitizer, loaded on demand. */
export const BrowserTab = lazyComponent(async () => (await import("./browser-pane.tsx")).BrowserPane, {
  placeholder: "late>coming",
  heavy: true,
})

const ResponseStrip = lazyComponent(async () => (await import("./response-strip.tsx")).ResponseStrip, {
  silent: true,
  heavy: true,
})

const PagePreview = lazyComponent(async () => (await import("./browser-pane.tsx")).PageContent, {
  silent: true,
  heavy: true,
})

/** A phone has no room for a watched site beside the diagram. It shows the top of it below. */
export function BrowserPreview(): ReactNode {
  const isWatched = useWorld(({ browser }) => browser.autoRefresh)
  return (
    isWatched && (
      <div inert className="flex h-18 shrink-0 flex-col overflow-hidden border-t border-line [container:browser/size]">
        <PagePreview />
      </div>
    )
  )
}

/** While the Browser pane is out of view, the responses to its auto-refresh show below the diagram. */
export function BrowserResponses({ lanesMax }: { readonly lanesMax?: number }): ReactNode {
  const { autoRefresh, visits } = useWorld(({ browser }) => browser)
  return autoRefresh && <ResponseStrip visits={visits} rowsMax={lanesMax} />
}
