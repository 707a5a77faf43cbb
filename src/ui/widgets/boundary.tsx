import type { ReactNode } from "react"
import { ErrorBoundary } from "react-error-boundary"
import { useText } from "./text.ts"
import { Button } from "./button.tsx"

/** Keeps an error in one part of the page from taking the rest with it. */
export const Boundary = ({ children }: { readonly children: ReactNode }): ReactNode => (
  <ErrorBoundary FallbackComponent={RenderError}>{children}</ErrorBoundary>
)

interface Props {
  readonly error: unknown
  readonly resetErrorBoundary?: () => void
}

/** Says why a part of the page could not be computed or drawn. */
export function RenderError({ error, resetErrorBoundary }: Props): ReactNode {
  const t = useText()
  return (
    <div role="alert" className="grid justify-items-center gap-2 p-4 text-center" data-testid="region-error">
      <p className="max-w-[56ch]">{t("failure>render")}</p>
      <code className="wrap-anywhere text-muted" translate="no">
        {String(error)}
      </code>
      {resetErrorBoundary && (
        <Button variant="secondary" onClick={resetErrorBoundary}>
          {t("failure>retry")}
        </Button>
      )}
    </div>
  )
}
