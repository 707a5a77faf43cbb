import { Pause, Play } from "lucide-react"
import type { ReactNode } from "react"
import { follow, pace, togglePlaying } from "../../cluster/engine/connection.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useSettings } from "../../view-state/settings.ts"
import { grouped, speedText } from "../../view-state/speed.ts"
import { useText } from "../../widgets/text.ts"
import { barButton } from "../../widgets/bar-button.tsx"
import { isTimelineOpen } from "../../view-state/panes.ts"

export function PlayButton(): ReactNode {
  const t = useText()
  const isReady = useWorld(({ booted, failed }) => booted !== undefined && !failed)
  const isPaused = useWorld(({ playing, skipping }) => !playing && !skipping) && isReady
  const Icon = isPaused ? Play : Pause
  const label = t(isPaused ? "timeline>play" : "timeline>pause")
  return (
    <button
      type="button"
      disabled={!isReady}
      aria-label={label}
      aria-keyshortcuts="Space"
      className={`${barButton} ${isPaused ? "bg-accent/10 text-accent" : ""}`}
      onClick={togglePlaying}
      data-testid="play"
    >
      <Icon size={15} strokeWidth={1.75} aria-hidden="true" />
      <span className="min-w-9.5 text-left max-[560px]:hidden">{label}</span>
    </button>
  )
}

/** Says so while time does not pass as usual, and offers the way back. */
export function UnusualSpeed(): ReactNode {
  const t = useText()
  const isFollowing = useWorld(({ following }) => following.on)
  const slower = useWorld(({ following: { on, factor } }) =>
    on && factor > 0 && factor < 0.5 ? grouped(Number((1 / factor).toPrecision(2))) : "",
  )
  const speed = useWorld((state) => (state.playing ? state.speed : 1))
  const hasSpeedMenu = useSettings(isTimelineOpen)
  if (!isFollowing && (speed === 1 || hasSpeedMenu)) return null
  const slowMotion = slower === "" ? t("follow>badge") : t("follow>badgeSpeed", { times: slower })
  return (
    <span className="flex items-center whitespace-nowrap" data-testid={isFollowing ? "following" : "unusual-speed"}>
      <span className="text-muted max-[1100px]:hidden" title={isFollowing ? t("follow>hint") : undefined}>
        {isFollowing ? slowMotion : `${t("timeline>speed")} ${speedText(speed)}`}
      </span>
      <button
        type="button"
        title={isFollowing ? t("follow>runOnHint") : undefined}
        className={`${barButton} text-accent`}
        onClick={() => (isFollowing ? follow(false) : pace(true, 1))}
        data-testid="run-on"
      >
        {t(isFollowing ? "follow>runOn" : "help>press>realTime")}
      </button>
    </span>
  )
}
