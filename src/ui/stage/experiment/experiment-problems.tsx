import type { ReactNode } from "react"
import { translateMessage as t } from "../../../messages/format.ts"
import { Button } from "../../widgets/button.tsx"

export function ExperimentProblems({
  problems,
  onRetry,
}: {
  readonly problems: readonly string[]
  readonly onRetry: (() => void) | undefined
}): ReactNode {
  return (
    <div
      role="alert"
      className="my-1 flex flex-col items-start gap-1 border-l-2 border-failed pl-2"
      data-testid="experiment-problems"
    >
      {problems.slice(0, 10).map((problem, i) => (
        <code key={i} className="wrap-anywhere whitespace-pre-wrap">
          {problem}
        </code>
      ))}
      {onRetry && (
        <Button variant="secondary" onClick={onRetry}>
          {t("experiment>retry")}
        </Button>
      )}
    </div>
  )
}
