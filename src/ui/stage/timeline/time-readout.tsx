import type { ReactNode } from "react"
import type { Text } from "../../../messages/format.ts"
import { preciseTimeText } from "../../cluster/engine/time-text.ts"
import { useWorld, type World } from "../../cluster/engine/world.ts"
import { grouped, speedText } from "../../view-state/speed.ts"
import { useText } from "../../widgets/text.ts"

const note = "text-tiny leading-3.5 text-muted compact:hidden"

/** The playhead's time. Its width is fixed, so that the track and the charts on its axis stay in place. */
export function TimeReadout(): ReactNode {
  const t = useText()
  // In slow motion, whole seconds would seem to stand still.
  const time = useWorld(({ now, playing, following, speed }) =>
    preciseTimeText(now, playing && (following.on || speed < 1) ? 3 : 0),
  )
  const pausedAt = useWorld((state) => (isPaused(state) ? preciseTimeText(state.now, 6) : undefined))
  // It shows each single step taking effect.
  const eventNumber = useWorld((state) => (isPaused(state) ? state.eventsHandled : undefined))
  const pace = useWorld((state) => paceText(t, state))
  return (
    <div className="flex w-24 shrink-0 flex-col items-center whitespace-nowrap tabular-nums @max-[560px]:-order-2 @max-[560px]:w-19">
      <span className="text-small" title={pausedAt} translate="no" data-testid="elapsed">
        {time}
      </span>
      {eventNumber === undefined ? (
        <span className={note}>{pace}</span>
      ) : (
        <span className={note} title={t("timeline>eventHint")} data-testid="event-number">
          {t("timeline>event", { number: grouped(eventNumber) })}
        </span>
      )}
    </div>
  )
}

const isPaused = ({ playing, skipping, booted }: World): boolean => !playing && !skipping && booted !== undefined

/** Says that the simulation is fast-forwarding, or its actual speed if it cannot reach the selected one. */
function paceText(t: Text, { skipping, playing, following, actualSpeed, speed }: World): string {
  if (skipping) return t("timeline>skipping")
  const isBehind = playing && !following.on && speed > 1 && actualSpeed > 0 && actualSpeed < 0.8 * speed
  return isBehind ? t("timeline>reached", { speed: speedText(Math.max(1, Math.round(actualSpeed))) }) : ""
}
