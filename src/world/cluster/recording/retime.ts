// A correction can make a command take longer than it took when it was recorded. So that the next one does not then run
// too early, and commits keep their ids, the recording of another engine gets new times before it is replayed. See
// docs/reference/compatibility.md.
import { assert } from "../../../core/base/assert.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import { runSlices, type Sliced } from "../../../core/base/slices.ts"
import { minutes, seconds } from "../../../core/base/time.ts"
import { commitsField } from "../../../core/sim/commit-times.ts"
import type { Setup } from "../../../core/sim/kernel-api.ts"
import type { Saved } from "../../../core/sim/recording.ts"
import { engineId, openCluster } from "../cluster.ts"
import { readTopology } from "../topology.ts"
import { Attempt, type Policy } from "./attempt.ts"
import { inputsOf } from "./branch-inputs.ts"
import { Guesses, Redating } from "./commits/redating.ts"
import { withDelays, type Delay, type Delays } from "./delays.ts"
import type { Waited } from "./waits.ts"

/** The waits to repeat. Each policy is tried only if those before it do not reproduce the recorded outcomes. */
const policies: readonly (readonly Waited[])[] = [["yes", "probably"], ["yes", "probably", "maybe"], ["yes"]]

/** A command whose id was corrected can make a commit that a later one quotes. Each such step may take a replay. */
const replaysMax = 12

const stepPause = seconds(4)
const idleMax = minutes(10)

export interface Retimed {
  /** The recording itself if it needs no change. */
  readonly saved: Saved
  /** Undefined if no input has to move. */
  readonly delays: Delays | undefined
}

/** The recording with the times of {@link findTimes}. */
export const retime = (saved: Saved, applied: readonly Delay[] = []): Saved =>
  runSlices(findTimes(saved, applied)).saved

/** Restores only the ids of commits, for any engine: an edit of the scenario can move commits too. */
export function redate(saved: Saved, applied: readonly Delay[] = []): Saved {
  if (!new Redating(saved, new Guesses(), applied).isNeeded) return saved
  return runSlices(new Retiming(saved, applied).under({ commands: [] })).saved
}

/**
 * The times with which each input, and the saved moment, again follows the commands that it had waited for, and each
 * commit has its recorded id. `applied` lists the delays that the caller has already given the inputs.
 */
export function* findTimes(saved: Saved, applied: readonly Delay[] = []): Sliced<Retimed> {
  let best: Retimed = { saved, delays: undefined }
  if (saved.engine === engineId) return best
  const retiming = new Retiming(saved, applied)
  let fewest = Infinity
  let retries: readonly Policy[] = []
  const hasSteps = isLessonToCheck(saved)
  for (const commands of policies) {
    const { attempt, ...retimed } = yield* retiming.under({ commands })
    const { hasOverlap, hasOtherOutcome } = attempt
    if (!hasOverlap && !hasOtherOutcome && !hasSteps) return retimed
    const differences = yield* attempt.differences(retimed.saved)
    if (differences.length < fewest) {
      best = retimed
      fewest = differences.length
      const policy: Policy = { commands, ...(hasOtherOutcome && { rollouts: true }) }
      // Pauses can change generated names, so only a lost goal is worth them.
      const isGoalLost = hasSteps && differences.some(({ recorded }) => recorded === "passed")
      retries = [...(hasOtherOutcome ? [policy] : []), ...(isGoalLost ? [{ ...policy, pause: stepPause }] : [])]
    }
    if (differences.length === 0 || !hasOverlap) break
  }
  for (const policy of retries) {
    if (fewest === 0) break
    const { attempt, ...retimed } = yield* retiming.under(policy)
    const differences = yield* attempt.differences(retimed.saved)
    if (differences.length < fewest) [best, fewest] = [retimed, differences.length]
  }
  return best
}

/**
 * A learner may go on as soon as a goal is met, which no command shows. Finding a goal that is now met too late takes a
 * replay to the saved moment, so a lesson that was left running is not checked.
 */
function isLessonToCheck(saved: Saved): boolean {
  const inputs = inputsOf(saved, saved.branch)
  return inputs.some(({ body }) => body.type === "play/mark") && saved.now - (inputs.at(-1)?.at ?? 0) <= idleMax
}

/** The attempts at one recording, which share what they have found out about its commits. */
class Retiming {
  readonly #saved: Saved
  readonly #applied: readonly Delay[]
  readonly #setup: Setup
  readonly #guesses = new Guesses()
  #replaysLeft = replaysMax

  constructor(saved: Saved, applied: readonly Delay[]) {
    const topology = readTopology({ ...saved.topology, seed: saved.seed })
    assert(!("error" in topology), "a validated recording has a valid topology")
    this.#saved = saved
    this.#applied = applied
    this.#setup = openCluster(topology, { epochMicros: saved.epochMicros, shards: 1 }).setup
  }

  /** Replays under one policy, and again for as long as more of the quoted ids are found. */
  *under(policy: Policy): Sliced<Retimed & { readonly attempt: Attempt }> {
    for (;;) {
      const redating = new Redating(this.#saved, this.#guesses, this.#applied)
      const attempt = new Attempt(this.#saved, this.#setup, policy, redating)
      const delays = yield* attempt.run()
      const isImproved = --this.#replaysLeft > 0 && (yield* redating.improve(attempt.commits))
      if (!isImproved) return { attempt, delays, saved: withCommits(withDelays(this.#saved, delays), attempt) }
    }
  }
}

function withCommits(saved: Saved, { commits }: Attempt): Saved {
  const isUnchanged = saved.branches.every(
    (branch) => JSON.stringify(branch.commits ?? []) === JSON.stringify(commits.get(branch.id) ?? []),
  )
  if (isUnchanged) return saved
  const branches = saved.branches.map(({ commits: _recorded, ...branch }) => ({
    ...branch,
    ...commitsField(commits.get(branch.id)),
  }))
  return deepFreeze({ ...saved, branches })
}
