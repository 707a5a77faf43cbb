import { CircleCheck, CircleX, Hourglass } from "lucide-react"
import type { ReactNode } from "react"
import type { RequestSummary } from "../../../worker/protocol/request-path.ts"
import { useText } from "../../widgets/text.ts"

const looks = {
  succeeded: { Icon: CircleCheck, colour: "text-ready" },
  failed: { Icon: CircleX, colour: "text-failed" },
  pending: { Icon: Hourglass, colour: "text-muted" },
} as const

/** How a request ended. */
export function Result({ request: { outcome, result } }: { readonly request: RequestSummary }): ReactNode {
  const t = useText()
  const { Icon, colour } = looks[outcome]
  return (
    <span className="inline-flex shrink-0 items-center gap-1 whitespace-nowrap" data-testid="request-result">
      <Icon size={13} aria-hidden="true" className={colour} />
      {outcome === "pending" ? t("requestPath>pending") : result}
    </span>
  )
}
