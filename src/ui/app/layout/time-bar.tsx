import { useEffect, type ReactNode } from "react"
import { useWorld } from "../../cluster/engine/world.ts"
import { LectureButton } from "../../instructor/lecture/index.tsx"
import { isLive } from "../../platform/is-live.ts"
import { useSettings, setTimelineOpen } from "../../view-state/settings.ts"
import { HistoryButton, Timeline } from "../../stage/timeline/timeline.tsx"
import { Boundary } from "../../widgets/boundary.tsx"
import { LiveStatusBar } from "./live-status-bar.tsx"
import { useDelayedFlag } from "../../platform/use-delayed-flag.ts"
import { useHistory } from "../../tools/actions/use-history.ts"
import { useIsExperimentShown } from "../../view-state/staged-experiment.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { isTimelineOpen } from "../../view-state/panes.ts"

const settleMillis = 500

/** The timeline. It opens by itself when the user first travels in time, and in an incident, whose past is evidence. */
export function TimeBar(): ReactNode {
  const isOpen = useSettings(isTimelineOpen)
  const showsExperiment = useIsExperimentShown()
  const showsBranches = useSettings(({ branchesOpen }) => branchesOpen)
  const hasLecture = useWorld(({ moments }) => moments.length > 0)
  const isIncident = useWorld(({ scenarioRun }) => scenarioRun?.hasPast === true && scenarioRun.status === "playing")
  // A saved cluster is briefly in the past while it opens.
  const isNeeded = useDelayedFlag(useHistory(), settleMillis) || showsBranches || hasLecture || isIncident
  useEffect(() => {
    if (isNeeded) setTimelineOpen(true)
  }, [isNeeded])
  if (isLive) return <LiveStatusBar />
  if (showsExperiment) return null
  // An embed may have no tabs with which to leave the History view.
  const menus = (
    <>
      {!isEmbedded && <HistoryButton />}
      <LectureButton />
    </>
  )
  return <Boundary>{(isOpen || isNeeded) && <Timeline menus={menus} />}</Boundary>
}
