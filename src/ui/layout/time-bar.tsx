import { useEffect, type ReactNode } from "react"
import { useWorld } from "../engine/world.ts"
import { LectureButton } from "../lecture/index.tsx"
import { isLive } from "../state/is-live.ts"
import { useSettings, setTimelineOpen } from "../state/settings.ts"
import { Timeline } from "../timeline/timeline.tsx"
import { Boundary } from "../widgets/boundary.tsx"
import { LiveStatusBar } from "./live-status-bar.tsx"
import { useDelayedFlag } from "../platform/use-delayed-flag.ts"
import { useHistory } from "../controls/use-history.ts"

const settleMillis = 500

/** The timeline. It opens by itself when the user first travels in time. */
export function TimeBar(): ReactNode {
  const isOpen = useSettings(({ timelineOpen }) => timelineOpen)
  const showsBranches = useSettings(({ branchesOpen }) => branchesOpen)
  const hasLecture = useWorld(({ moments }) => moments.length > 0)
  // A saved cluster is briefly in the past while it opens.
  const isNeeded = useDelayedFlag(useHistory(), settleMillis) || showsBranches || hasLecture
  useEffect(() => {
    if (isNeeded) setTimelineOpen(true)
  }, [isNeeded])
  if (isLive) return <LiveStatusBar />
  return <Boundary>{(isOpen || isNeeded) && <Timeline menus={<LectureButton />} />}</Boundary>
}
