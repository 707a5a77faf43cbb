import { Pause, Play } from "lucide-react"
import { CaptionStrip } from "../stage/diagram/caption.tsx"
import { Diagram } from "../stage/diagram/diagram.tsx"
import { useWorld } from "../cluster/engine/world.ts"
import { SavedClusterNotice } from "../app/saved-work/notice.tsx"
import { Failure } from "../app/layout/failure.tsx"
import { Clock } from "../app/layout/header.tsx"
import { useText } from "../widgets/text.ts"
import { IconButton } from "../widgets/icon-button.tsx"
import { Tips } from "../widgets/tips.tsx"
import { togglePlayback, usePlayback } from "./playback.ts"
import { ScenarioFailureBanner } from "./scenario-failure-banner.tsx"

/** An embed that plays a recording in a loop: the diagram, its caption and a pause button. */
export function PlaybackApp() {
  const t = useText()
  const paused = usePlayback((state) => state.paused)
  return (
    <main data-layout="compact" className="flex h-full flex-col">
      <SavedClusterNotice />
      <ScenarioFailureBanner />
      <div className="relative min-h-0 flex-1">
        {/* Acting on a card would branch the recording. */}
        <div inert className="size-full">
          <Diagram hasToolbar={false} />
        </div>
        <Failure />
      </div>
      <CaptionStrip />
      <div className="flex h-8 shrink-0 items-center gap-2 border-t border-line bg-surface px-2">
        <IconButton
          icon={paused ? Play : Pause}
          label={t(paused ? "embedded>play" : "embedded>pause")}
          onClick={togglePlayback}
          className="size-7"
          data-testid="playback-toggle"
        />
        <Progress />
        <Clock />
      </div>
      <Tips />
    </main>
  )
}

function Progress() {
  const t = useText()
  const loop = usePlayback((state) => state.loop)
  const percent = useWorld(({ now }) => (loop ? Math.round((100 * (now - loop.from)) / (loop.to - loop.from || 1)) : 0))
  return (
    <progress aria-label={t("embedded>position")} max={100} value={percent} className="h-1.5 flex-1 accent-accent" />
  )
}
