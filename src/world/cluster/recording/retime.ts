// A correction can make a command take longer than it took when it was recorded. So that the next one does not then run
// too early, and commits keep their ids, the recording of another engine gets new times before it is replayed. See
// docs/reference/compatibility.md.
import { assert } from "../../../core/base/assert.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import { runSlices, type Sliced } from "../../../core/base/slices.ts"
import { seconds } from "../../../core/base/time.ts"
import { commitsField } from "../../../core/sim/commit-times.ts"
import type { Setup } from "../../../core/sim/kernel-api.ts"
import type { Saved } from "../../../core/sim/recording.ts"
import { engineId, openCluster } from "../cluster.ts"
import type { OutcomeDifference } from "../outcomes.ts"
import { readTopology } from "../topology.ts"
import { Attempt, type Policy } from "./attempt.ts"
import { inputsOf } from "./branch-inputs.ts"
import { Guesses, Redating } from "./commits/redating.ts"
import { withDelays, type Delay, type Delays } from "./delays.ts"
import { goalsToAwait } from "./goal-wait.ts"
import type { Waited } from "./waits.ts"

/** The commands that an input waits for in the first replay. */
const firstPolicy: readonly Waited[] = ["yes", "probably"]
/** Each is tried only if those before it do not reproduce the recorded outcomes. */
const otherPolicies: readonly (readonly Waited[])[] = [["yes", "probably", "maybe"], ["yes"]]

const stepPause = seconds(4)

/** A command whose id was corrected can make a commit that a later one quotes. Each such step may take a replay. */
const replaysMax = 12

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
  return runSlices(new Retiming(saved, applied).under({ commands: [] })).retimed.saved
}

/**
 * The times with which each input, and the saved moment, again follows the commands that it had waited for, and each
 * commit has its recorded id. `applied` lists the delays that the caller has already given the inputs.
 */
export function* findTimes(saved: Saved, applied: readonly Delay[] = []): Sliced<Retimed> {
  if (saved.engine === engineId) return { saved, delays: undefined }
  const retiming = new Retiming(saved, applied)
  const first = yield* retiming.under({ commands: firstPolicy })
  const { hasOverlap, changedCommandCount } = first.attempt
  const mayNeedPauses = hasMarksAndPassedGoals(saved)
  if (!hasOverlap && changedCommandCount === 0 && !mayNeedPauses) return first.retimed

  let best = yield* compared(first)
  if (hasOverlap) for (const commands of otherPolicies) best = yield* retiming.improve(best, { commands })
  best = yield* retiming.restoreCommands(best, { rollouts: true })
  best = yield* retiming.restoreCommands(best, { setup: true })
  // Pauses can change generated names, so only a lost goal is worth them.
  if (mayNeedPauses && lostGoalCount(best) > 0) best = yield* retiming.improve(best, { pause: stepPause })
  return best.retimed
}

/** The result of one policy. */
interface Candidate {
  readonly policy: Policy
  readonly attempt: Attempt
  readonly retimed: Retimed
}

interface Compared extends Candidate {
  readonly differences: readonly OutcomeDifference[]
}

function* compared(candidate: Candidate): Sliced<Compared> {
  return { ...candidate, differences: yield* candidate.attempt.differences(candidate.retimed.saved) }
}

/** How many goals had passed in the recording, and do not in this replay. */
const lostGoalCount = ({ differences }: Compared): number =>
  differences.filter(({ recorded }) => recorded === "passed").length

/** Goals carry the points, so they count before any other outcome. */
const isBetter = (a: Compared, b: Compared): boolean =>
  (lostGoalCount(a) - lostGoalCount(b) || a.differences.length - b.differences.length) < 0

/** A learner may go on to the next step as soon as a goal is met, which no command shows. */
const hasMarksAndPassedGoals = (saved: Saved): boolean =>
  inputsOf(saved, saved.branch).some(({ body }) => body.type === "play/mark") && goalsToAwait(saved).length > 0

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

  /** Unless `best` reproduces every outcome, tries a change of its policy, and keeps that only if it helps. */
  *improve(best: Compared, change: Partial<Policy>): Sliced<Compared> {
    if (best.differences.length === 0) return best
    const next = yield* compared(yield* this.under({ ...best.policy, ...change }))
    return isBetter(next, best) ? next : best
  }

  /** Like `improve`, but a command must regain its outcome. A goal alone may have been lost to a corrected check. */
  *restoreCommands(best: Compared, change: Partial<Policy>): Sliced<Compared> {
    const { changedCommandCount } = best.attempt
    if (changedCommandCount === 0) return best
    const next = yield* this.improve(best, change)
    return next.attempt.changedCommandCount < changedCommandCount ? next : best
  }

  /** Replays under one policy, and again for as long as more of the quoted ids are found. */
  *under(policy: Policy): Sliced<Candidate> {
    for (;;) {
      const redating = new Redating(this.#saved, this.#guesses, this.#applied)
      const attempt = new Attempt(this.#saved, this.#setup, policy, redating)
      const delays = yield* attempt.run()
      const isImproved = --this.#replaysLeft > 0 && (yield* redating.improve(attempt.commits))
      if (isImproved) continue
      return { policy, attempt, retimed: { saved: withCommits(withDelays(this.#saved, delays), attempt), delays } }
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
