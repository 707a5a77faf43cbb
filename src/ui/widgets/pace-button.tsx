import { FastForward, Play } from "lucide-react"
import type { ReactNode } from "react"
import { pace } from "../cluster/engine/connection.ts"
import { goalWaitSpeed } from "../cluster/engine/goal-wait.ts"
import { useWorld } from "../cluster/engine/world.ts"
import { Button } from "./button.tsx"
import { useText } from "./text.ts"

/** Resumes a paused simulation, or else shortens the wait for a goal, unless that `isBlocked`. */
export function PaceButton({ isBlocked = false }: { readonly isBlocked?: boolean }): ReactNode {
  const t = useText()
  const isRunning = useWorld(({ playing, skipping }) => playing || skipping)
  const isFast = useWorld(({ speed }) => speed >= goalWaitSpeed)
  if (!isRunning)
    return (
      <Button icon={Play} onClick={() => pace(true, 1)} data-testid="go-on">
        {t("lesson>check>play")}
      </Button>
    )
  if (isBlocked && !isFast) return null
  return (
    <Button icon={FastForward} onClick={() => pace(true, isFast ? 1 : goalWaitSpeed)} data-testid="decide">
      {t(isFast ? "lesson>check>slower" : "lesson>check>faster")}
    </Button>
  )
}
