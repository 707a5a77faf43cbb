import { CircleDashed } from "lucide-react"
import type { ReactNode } from "react"
import { useStore } from "zustand"
import { topicOfOutput } from "../../../core/base/manual-topics.ts"
import { coachStore } from "../coach/store.ts"
import { useSettings } from "../../view-state/settings.ts"
import { useText } from "../../widgets/text.ts"
import { ManualLink } from "../../widgets/manual-link.tsx"

/** Links to the manual when the last command of a terminal tab has said that something is not simulated. */
export function GapLink({ tabId }: { readonly tabId: string }): ReactNode {
  const t = useText()
  const isOn = useSettings(({ coach }) => coach)
  const gap = useStore(coachStore, (state) => state.gap)
  if (!isOn || gap?.place !== tabId) return null
  return (
    <span className="appear flex min-w-0 items-center gap-1.5 px-2 text-small" data-testid="gap">
      <CircleDashed size={13} aria-hidden="true" className="shrink-0 text-muted" />
      <ManualLink topic={topicOfOutput(gap.line, gap.command)} className="truncate">
        {t("help>gap")}
      </ManualLink>
    </span>
  )
}
