import { SkipForward } from "lucide-react"
import { useState, type ReactNode } from "react"
import { useWorld } from "../../cluster/engine/world.ts"
import { pageActions } from "../../tools/actions/page-actions.ts"
import { useScrub } from "../../tools/actions/scrub.ts"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { barButton, BarMenu } from "../../widgets/bar-button.tsx"
import { useText } from "../../widgets/text.ts"
import { elapsedText } from "../../platform/time.ts"
import { Branches } from "./branches.tsx"
import { grouped, speedText } from "../../view-state/speed.ts"
import { Track } from "./track.tsx"

const SpeedMenu = lazyComponent(async () => (await import("./time-menus.tsx")).SpeedMenu)
const MoreMenu = lazyComponent(async () => (await import("./time-menus.tsx")).MoreMenu)

/** The time controls and the track. `playback` is for a layout whose header has no Pause button. */
export function Timeline({ playback, menus }: { readonly playback?: ReactNode; readonly menus?: ReactNode }) {
  const t = useText()
  const ready = useWorld(({ booted, failed }) => booted !== undefined && !failed)
  const skipping = useWorld((state) => state.skipping)
  return (
    <div className="@container shrink-0">
      <section
        aria-label={t("timeline>title")}
        className="relative flex h-11 shrink-0 items-center gap-1 border-t border-line bg-surface px-2 compact:h-9 compact:gap-0 compact:px-1 @max-[560px]:!h-auto @max-[560px]:flex-wrap @max-[560px]:pb-1"
        data-testid="timeline"
      >
        {playback}
        <Speed ready={ready} />
        <button
          type="button"
          disabled={!ready || skipping}
          title={t("help>press>interesting")}
          aria-keyshortcuts="N"
          className={barButton}
          onClick={pageActions.interesting.run}
          data-testid="next-interesting"
        >
          <SkipForward size={14} aria-hidden="true" className="text-muted compact:hidden" />
          {t("timeline>next")}
        </button>
        <BarMenu menu={MoreMenu} disabled={!ready} data-testid="time-menu">
          {t("timeline>more")}
        </BarMenu>
        <ActualSpeed />
        <Track className="mx-3 h-full compact:mx-2 @max-[560px]:order-first @max-[560px]:mx-1 @max-[560px]:h-9 @max-[560px]:basis-[calc(100%-116px)]" />
        <EventNumber />
        <Elapsed />
        {menus}
        <Branches />
      </section>
    </div>
  )
}

function Speed({ ready }: { readonly ready: boolean }) {
  const t = useText()
  const speed = useWorld((state) => state.speed)
  const follows = useWorld(({ following }) => following.on)
  const shown = speedText(speed)
  return (
    // On a narrow screen, hide the speed menu during slow motion. There is no room for both it and `UnusualSpeed`,
    // which shows its own speed.
    <div className={`flex items-center ${follows ? "@max-[560px]:hidden" : ""}`}>
      <BarMenu menu={SpeedMenu} disabled={!ready} data-testid="speed-menu">
        {t("timeline>speed")}{" "}
        <span className="font-medium" data-testid="speed">
          {shown}
        </span>
      </BarMenu>
    </div>
  )
}

/**
 * Shows that the simulation is fast-forwarding (`skipping`), or its actual speed if the engine cannot reach the
 * selected one. Otherwise it renders nothing.
 */
function ActualSpeed() {
  const t = useText()
  const words = useWorld(({ skipping, playing, following, actualSpeed, speed }) => {
    if (skipping) return "skipping"
    if (following.on) return ""
    return playing && speed > 1 && actualSpeed > 0 && actualSpeed < 0.8 * speed
      ? speedText(Math.max(1, Math.round(actualSpeed)))
      : ""
  })
  if (words === "") return null
  return (
    <span className="text-small text-muted @max-[760px]:hidden">
      {words === "skipping" ? t("timeline>skipping") : t("timeline>reached", { speed: words })}
    </span>
  )
}

/** Whether the simulation plays, or did when a drag began. Wider labels would shrink the track under the pointer. */
function usePlayingUntilDrop(): boolean {
  const playing = useWorld((state) => state.playing)
  const dragging = useScrub((state) => state.dragging)
  const [shown, setShown] = useState(playing)
  if (!dragging && shown !== playing) setShown(playing)
  return shown
}

/**
 * The number of events that the simulation has handled. It is shown while paused, so that the user can see each single
 * step take effect.
 */
function EventNumber() {
  const t = useText()
  const playing = usePlayingUntilDrop()
  const number = useWorld(({ skipping, booted, eventsHandled }) =>
    playing || skipping || !booted ? undefined : eventsHandled,
  )
  if (number === undefined) return null
  return (
    <span
      className="font-mono text-small text-muted compact:hidden @max-[800px]:hidden"
      title={t("timeline>eventHint")}
      data-testid="event-number"
    >
      {t("timeline>event", { number: grouped(number) })}
    </span>
  )
}

/** The elapsed time, with as many decimals as are readable at the current speed. */
function Elapsed() {
  const t = useText()
  const playing = usePlayingUntilDrop()
  const shown = useWorld(({ now, following, speed }) =>
    elapsedText(now, !playing || following.on || speed < 0.02 ? 6 : speed < 1 ? 1 : 0),
  )
  return (
    <span
      className="ml-auto px-1 text-right font-mono text-small tabular-nums compact:text-tiny @max-[560px]:order-first @max-[560px]:w-[100px]"
      title={t("timeline>elapsed")}
      data-testid="elapsed"
    >
      {shown}
    </span>
  )
}
