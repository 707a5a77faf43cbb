import { useEffect, useEffectEvent, useState, type ReactNode } from "react"
import type { FlowView } from "../../../worker/protocol/traffic.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { secondOf } from "./service-flows.ts"
import { outcomeText, recentStatsOf } from "./stats.ts"

const announcementGapMillis = 2_000

/** A flow's totals, and its results in the same ten seconds that the diagram shows. */
export function Summary({ flow }: { readonly flow: FlowView }): ReactNode {
  const t = useText()
  const second = useWorld(({ now }) => secondOf(now))
  const { sent, answered, failed, open, unsent } = flow
  const words = outcomeText(t, recentStatsOf(flow, second))
  const noResults = answered + failed === 0 ? "traffic>nothingYet" : "traffic>nothingLately"
  const recent = words === undefined ? t(noResults) : t("traffic>lately", { words })
  return (
    <p className="relative flex shrink-0 flex-wrap gap-x-4 px-3 py-1">
      <span aria-hidden="true" className="font-medium" data-testid="traffic-said">
        {recent}
      </span>
      <Announcement text={recent} />
      <span className="text-muted" data-testid="traffic-totals">
        {t("traffic>totals", { sent, answered, failed, open })} {unsent > 0 && t("traffic>unsent", { count: unsent })}
      </span>
    </p>
  )
}

/** Follows a text slowly enough for a screen reader to announce it. */
function Announcement({ text }: { readonly text: string }): ReactNode {
  const [announced, setAnnounced] = useState(text)
  const update = useEffectEvent((): void => setAnnounced(text))
  useEffect(() => {
    const timer = setInterval(() => update(), announcementGapMillis)
    return () => clearInterval(timer)
  }, [])
  return (
    <output aria-live="polite" className="sr-only">
      {announced}
    </output>
  )
}
