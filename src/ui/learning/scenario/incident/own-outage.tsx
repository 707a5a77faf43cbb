import { TriangleAlert } from "lucide-react"
import type { ReactNode } from "react"
import type { OwnOutagesView } from "../../../../worker/protocol/scenario.ts"
import { useWorld } from "../../../cluster/engine/world.ts"
import { useText } from "../../../widgets/text.ts"
import { clockText } from "../../../platform/time.ts"

/** Tells the learner that their own commands have lost requests. */
export function OwnOutageNotice({ outages, isOngoing, lostRequests, cost, costMax }: OwnOutagesView): ReactNode {
  const t = useText()
  const epoch = useWorld(({ booted }) => booted?.epochMicros ?? 0)
  const latest = outages.at(-1)
  if (!latest) return null
  return (
    <div
      className={`appear flex gap-2 rounded-card px-2.5 py-2 text-small ${isOngoing ? "bg-(--problem-fill)" : "bg-surface"}`}
      data-testid="own-outage"
    >
      <TriangleAlert size={16} aria-hidden="true" className="shrink-0 text-(--problem)" />
      <p>
        <strong role="alert" className="font-semibold">
          {t(isOngoing ? "incident>own>ongoing" : "incident>own>over", { time: clockText(epoch, latest.from) })}
        </strong>{" "}
        {t("incident>own>lost", { count: lostRequests })} {t("incident>own>cost", { count: cost, max: costMax })}
      </p>
    </div>
  )
}
