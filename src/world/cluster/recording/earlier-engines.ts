// A cluster that is continued after an upgrade is saved under the new engine. The values with which a learner passed an
// experiment were found on the old one, and the grader must know that.
import type { Saved, SavedBranch } from "../../../core/sim/recording.ts"
import { engineId } from "../engine-id.ts"
import { earlierEnginesMax } from "./limits.ts"

/** Every engine that has saved a recording, oldest first. */
export const enginesOf = ({ earlierEngines = [], engine }: Saved): readonly string[] => [...earlierEngines, engine]

export const wasOnOtherEngine = (saved: Saved): boolean => enginesOf(saved).some((engine) => engine !== engineId)

/** Only the recordings that need this field get it. */
export function earlierEnginesField(
  savedBy: readonly string[],
  branches: readonly SavedBranch[],
): Pick<Saved, "earlierEngines"> {
  const others = [...new Set(savedBy)].filter((engine) => engine !== engineId)
  return others.length > 0 && hasPassedExperiment(branches) ? { earlierEngines: others.slice(-earlierEnginesMax) } : {}
}

/** A lesson's script lists its experiments among its marks, and none of its predictions. */
function hasPassedExperiment(branches: readonly SavedBranch[]): boolean {
  const bodies = branches.flatMap(({ inputs }) => inputs.map(({ body }) => body))
  const marks = bodies.flatMap((body) =>
    body.type === "play/start" || body.type === "play/update" ? (body.script.marks ?? []) : [],
  )
  return bodies.some((body) => body.type === "play/answer" && marks.includes(body.id))
}
