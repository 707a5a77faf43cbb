import { assert } from "../../../../core/base/assert.ts"
import { deepFreeze } from "../../../../core/base/freeze.ts"
import type { Sliced } from "../../../../core/base/slices.ts"
import { commitsField } from "../../../../core/sim/commit-times.ts"
import type { Setup } from "../../../../core/sim/kernel-api.ts"
import type { Saved } from "../../../../core/sim/recording.ts"
import { openCluster } from "../../cluster.ts"
import { readTopology } from "../../topology.ts"
import { Guesses, Redating } from "./commits/redating.ts"
import { withDelays, type Delay, type Delays } from "./delays.ts"
import { Pass, type Waits } from "./pass.ts"

/** A command whose id was corrected can make a commit that a later one quotes. Each such step may take a replay. */
const passesMax = 12

export interface Retimed {
  /** The recording itself if it needs no change. */
  readonly saved: Saved
  /** Undefined if no input has to move. */
  readonly delays: Delays | undefined
}

export interface Retiming {
  readonly retimed: Retimed
  /** The pass that found its times. */
  readonly pass: Pass
}

/** Runs the passes over one recording, which share what they have found out about its commits. */
export class Retimer {
  readonly #saved: Saved
  readonly #applied: readonly Delay[]
  readonly #setup: Setup
  readonly #guesses = new Guesses()
  #passesLeft = passesMax

  /** `applied` lists the delays that the inputs of `saved` already have. */
  constructor(saved: Saved, applied: readonly Delay[]) {
    const topology = readTopology({ ...saved.topology, seed: saved.seed })
    assert(!("error" in topology), "a validated recording has a valid topology")
    this.#saved = saved
    this.#applied = applied
    this.#setup = openCluster(topology, { epochMicros: saved.epochMicros, shards: 1 }).setup
  }

  /** Replays with these waits, and again for as long as more of the quoted commit ids are found. */
  *retime(waits: Waits | undefined): Sliced<Retiming> {
    for (;;) {
      const redating = new Redating(this.#saved, this.#guesses, this.#applied)
      const pass = new Pass(this.#saved, this.#setup, waits, redating)
      const delays = yield* pass.run()
      const isImproved = --this.#passesLeft > 0 && (yield* redating.improve(pass.commits))
      if (!isImproved) return { pass, retimed: { saved: withCommits(withDelays(this.#saved, delays), pass), delays } }
    }
  }
}

function withCommits(saved: Saved, { commits }: Pass): Saved {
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
