import { withholdDebriefs } from "../../cluster/engine/connection.ts"
import { runLog } from "./run-log.ts"

/**
 * The debrief of an abandoned run would end the attempt that followed it. The engine must know such runs before it
 * opens one, when the course may not have loaded, so this uses only the log. The course's rules can open them later.
 */
export function withholdAbandonedDebriefs(): void {
  const update = (): void => {
    const unseen = runLog.getState().filter(({ answerSeenAt }) => answerSeenAt === undefined)
    const unfinished = unseen.filter(({ endedAt }) => endedAt === undefined)
    const abandoned = unseen.filter((run) =>
      unfinished.some((later) => later.assignment === run.assignment && later.startedAt > run.startedAt),
    )
    withholdDebriefs(abandoned.map(({ startedAt }) => startedAt))
  }
  runLog.subscribe(update)
  update()
}
