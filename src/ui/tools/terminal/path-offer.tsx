import { Route } from "lucide-react"
import type { ReactNode } from "react"
import { useShallow } from "zustand/react/shallow"
import { useCan } from "../../cluster/engine/policy.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { showRequestPath } from "../actions/request-path.ts"
import { useSettings } from "../../view-state/settings.ts"
import { isCalm } from "../../view-state/panes.ts"

/** A button for the path of the learner's latest request. */
export function PathOffer(): ReactNode {
  const t = useText()
  const latest = useWorld(useShallow(({ requests }) => (requests?.type === "available" ? requests.latest : undefined)))
  const isInLesson = useSettings(isCalm)
  const seesGates = useCan("seeGates")
  if (!latest) return null
  const isExplained = latest.outcome === "failed" && seesGates
  // Nearly every command uses the API server, and a lesson links to a request that works when that is its topic.
  if (!isExplained && (isInLesson || latest.isToApiServer)) return null
  return (
    <button
      type="button"
      className="appear inline-flex max-w-72 min-w-22 shrink-100 items-center gap-1 rounded px-2 py-0.5 text-tiny font-medium text-accent hover:bg-hover"
      data-testid="path-offer"
      onClick={() => showRequestPath({}, false)}
    >
      <Route size={13} aria-hidden="true" className="shrink-0" />
      <span className="shrink-0">{t("requestPath>offer")}</span>
      <span translate="no" className="truncate font-mono font-normal compact:hidden">
        {latest.title}
      </span>
    </button>
  )
}
