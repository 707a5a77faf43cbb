import { FastForward, Play } from "lucide-react"
import { use, type ReactNode } from "react"
import { highlight } from "../../stage/diagram/highlight.ts"
import { runSuggestedAction, useSuggestedAction } from "../../stage/diagram/suggested-action.ts"
import { pace } from "../../cluster/engine/connection.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { Button } from "../../widgets/button.tsx"
import { TaskActionsSlot, RendersInPlace } from "../../widgets/slot.tsx"
import { goalWaitSpeed } from "./runner/advance.ts"
import { focusFallbackOf } from "../../platform/focus-fallback.ts"

/** The open task's buttons. The action that the diagram suggests comes first, as an alternative to its button there. */
export function TaskActions({ children }: { readonly children: ReactNode }): ReactNode {
  const suggestion = useSuggestedAction()
  const isOfEarlierStep = use(RendersInPlace)
  return (
    <TaskActionsSlot.Content fallbackClassName="flex flex-wrap gap-1.5">
      {suggestion && !isOfEarlierStep && (
        <Button
          variant="primary"
          disappears
          onClick={({ currentTarget }) => runSuggestedAction(highlight.getState(), focusFallbackOf(currentTarget))}
          data-testid="lesson-action"
        >
          {suggestion.label}
        </Button>
      )}
      {children}
    </TaskActionsSlot.Content>
  )
}

/** Resumes a paused simulation, or else shortens the wait for a goal. */
export function PaceButton(): ReactNode {
  const t = useText()
  const isRunning = useWorld(({ playing, skipping }) => playing || skipping)
  const isFast = useWorld(({ speed }) => speed >= goalWaitSpeed)
  if (!isRunning)
    return (
      <Button icon={Play} onClick={() => pace(true, 1)} data-testid="go-on">
        {t("lesson>check>play")}
      </Button>
    )
  return (
    <Button icon={FastForward} onClick={() => pace(true, isFast ? 1 : goalWaitSpeed)} data-testid="decide">
      {t(isFast ? "lesson>check>slower" : "lesson>check>faster")}
    </Button>
  )
}
