import { SkipForward } from "lucide-react"
import type { ReactNode } from "react"
import { useWorld } from "../../cluster/engine/world.ts"
import { pageActions } from "../../tools/actions/page-actions.ts"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { barButton, BarMenu } from "../../widgets/bar-button.tsx"
import { useText } from "../../widgets/text.ts"
import { StripSlot } from "../../widgets/slot.tsx"
import { TimeReadout } from "./time-readout.tsx"
import { Branches } from "./branches.tsx"
import { hasContentFor } from "../../view-state/cluster-contents.ts"
import { useSettings } from "../../view-state/settings.ts"
import { speedText } from "../../view-state/speed.ts"
import { Track } from "./track.tsx"

const SpeedMenu = lazyComponent(async () => (await import("./time-menus.tsx")).SpeedMenu)
const HistoryMenu = lazyComponent(async () => (await import("./time-menus.tsx")).HistoryMenu)

/** The time controls and the track. `playback` is for a layout whose header has no Pause button. */
export function Timeline({ playback, menus }: { readonly playback?: ReactNode; readonly menus?: ReactNode }) {
  const t = useText()
  const ready = useWorld(({ booted, failed }) => booted !== undefined && !failed)
  return (
    <div className="@container shrink-0">
      <StripSlot.Place className="@container/diagram bg-canvas" />
      <section
        aria-label={t("timeline>title")}
        className="relative flex h-11 shrink-0 items-center gap-1 border-t border-line bg-surface px-2 compact:h-9 compact:gap-0 compact:px-1 @max-[560px]:!h-auto @max-[560px]:flex-wrap @max-[560px]:pb-1"
        data-testid="timeline"
      >
        {playback}
        <Speed ready={ready} />
        <NextEvent ready={ready} />
        <Track className="mx-3 h-full compact:mx-2 @max-[560px]:-order-1 @max-[560px]:mr-2 @max-[560px]:ml-0 @max-[560px]:h-9 @max-[560px]:basis-[calc(100%-96px)]" />
        {/* As wide as the summary beside the History strip, whose lanes end where the track does. */}
        <div className="contents shrink-0 items-center gap-1 @min-[600px]:flex @min-[600px]:min-w-45">
          <TimeReadout />
          {menus}
          <Branches />
        </div>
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

export function HistoryButton(): ReactNode {
  const t = useText()
  return (
    <BarMenu menu={HistoryMenu} data-testid="history-menu">
      {t("time>history")}
    </BarMenu>
  )
}

function NextEvent({ ready }: { readonly ready: boolean }): ReactNode {
  const t = useText()
  const skipping = useWorld((state) => state.skipping)
  const isOffered = useSettings(
    ({ arrangement, clusterContents }) => arrangement !== "sandbox" || hasContentFor(clusterContents, "next-event"),
  )
  if (!isOffered) return null
  return (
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
  )
}
