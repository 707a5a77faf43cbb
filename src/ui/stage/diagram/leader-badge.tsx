import { Crown } from "lucide-react"
import type { ProcessView } from "../../../worker/protocol/protocol.ts"
import { useText } from "../../widgets/text.ts"

/** Says that a process is the leader, or that it has none. */
export function LeaderBadge({ process, size }: { readonly process: ProcessView; readonly size: number }) {
  const t = useText()
  if (process.leaderless)
    return (
      <span className="shrink-0 text-text" title={t("diagram>leaderlessHint")}>
        {t("diagram>leaderless")}
      </span>
    )
  if (!process.leads) return null
  return (
    <span
      className="flex items-center gap-1 text-text"
      title={t(process.lease === undefined ? "diagram>memberHint" : "diagram>leaderHint")}
    >
      <Crown size={size} aria-hidden="true" />
      {t("diagram>leader")}
    </span>
  )
}
