import { useEffect, useState, type ReactNode } from "react"
import { textAt } from "../../../../core/base/json-path.ts"
import type { Direction } from "../../../../world/scenarios/direction.ts"
import { PaneHeader } from "../../course/pane-header.tsx"
import { useDirectionSource } from "../../../stage/diagram/direction.ts"
import { useWorld } from "../../../cluster/engine/world.ts"
import { useText } from "../../../widgets/text.ts"
import { WaitingForCluster } from "../../../widgets/waiting.tsx"
import { PracticeTask } from "./practice-task.tsx"
import { SessionProgress, useSession } from "./session.tsx"
import { SessionSummary } from "./session-summary.tsx"
import { useScreen } from "../../../navigation/navigate.ts"
import { comingSetup } from "../../../navigation/screen.ts"
import { watchRun } from "../runner/watch-run.ts"

/** One task with help: a task of daily practice, or one that was reopened from an exam. */
export function PracticePane(): ReactNode {
  const t = useText()
  // Until the next task's cluster has opened, the run is still the previous task's.
  const coming = useScreen(comingSetup)?.script
  const run = useWorld(({ scenarioRun }) => scenarioRun)
  const session = useSession(coming ? textAt(coming, "taskSet") : (run?.taskList?.name ?? ""))
  useDirectionSource("scenario", coming ? (coming["diagram"] as Direction | undefined) : run?.diagram)
  useEffect(watchRun, [])
  const [isFinished, setIsFinished] = useState(false)
  if (coming && isFinished) setIsFinished(false)
  return (
    <div className="flex h-full flex-col bg-canvas" data-testid="practice-pane">
      <header className="shrink-0">
        <PaneHeader title={t(session ? "practice>daily" : "practice>title")} />
        {session && <SessionProgress session={session} />}
      </header>
      {coming || !run?.taskList || run.status === "setting" ? (
        <WaitingForCluster text={t("practice>preparing")} className="lesson-text px-(--gutter) py-4 text-muted" />
      ) : session && isFinished ? (
        <SessionSummary session={session} onClose={() => setIsFinished(false)} />
      ) : (
        <PracticeTask run={run} list={run.taskList} session={session} onFinish={() => setIsFinished(true)} />
      )}
    </div>
  )
}
