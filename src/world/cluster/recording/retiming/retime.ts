// A correction can make a command take longer than it took when it was recorded. So that the next one does not then run
// too early, and commits keep their ids, the recording of another engine gets new times before it is replayed. wait.ts
// has the rule. See docs/reference/compatibility.md.
import { runSlices, type Sliced } from "../../../../core/base/slices.ts"
import type { Saved } from "../../../../core/sim/recording.ts"
import { engineId } from "../../engine-id.ts"
import { Guesses, Redating } from "./commits/redating.ts"
import type { Delay } from "./delays.ts"
import { inferTimes } from "./older/infer-times.ts"
import { recordedWaits } from "./recorded-waits.ts"
import { Retimer, type Retimed } from "./retimer.ts"

/** The recording with the times of {@link findTimes}. */
export const retime = (saved: Saved, applied: readonly Delay[] = []): Saved =>
  runSlices(findTimes(saved, applied)).saved

/** Restores only the ids of commits, for any engine: an edit of the scenario can move commits too. */
export function redate(saved: Saved, applied: readonly Delay[] = []): Saved {
  if (!new Redating(saved, new Guesses(), applied).isNeeded) return saved
  return runSlices(new Retimer(saved, applied).retime(undefined)).retimed.saved
}

/**
 * The times with which each input, and the saved moment, again follows its milestones, and each commit has its recorded
 * id. `applied` lists the delays that the caller has already given the inputs.
 */
export function* findTimes(saved: Saved, applied: readonly Delay[] = []): Sliced<Retimed> {
  if (saved.engine === engineId) return { saved, delays: undefined }
  const retimer = new Retimer(saved, applied)
  const hasMilestones = saved.branches.every(({ inputs }) => inputs.every(({ after }) => after))
  const { retimed } = yield* hasMilestones ? retimer.retime(recordedWaits(saved)) : inferTimes(saved, retimer)
  return retimed
}
