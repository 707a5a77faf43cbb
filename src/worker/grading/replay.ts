import { assert } from "../../core/base/assert.ts"
import { minutes, never, plus, seconds, type Micros } from "../../core/base/time.ts"
import { worldToReplay } from "../../world/cluster/cluster.ts"
import { epochMicros } from "../../world/cluster/epoch.ts"
import { readTopology, type Topology } from "../../world/cluster/topology.ts"
import { runnerStateIn, type RunnerState } from "../../world/scenarios/run-state.ts"
import { viewScenarioRun, type ScenarioRunView } from "../../world/scenarios/view.ts"
import type { Input, Saved } from "../../core/sim/recording.ts"
import type { World } from "../../core/sim/world.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import { compareDecided, compareOutcomes, type OutcomeDifference } from "../../world/cluster/outcomes.ts"
import { commitsOf, inputsOf } from "../../world/cluster/recording/branch-inputs.ts"
import { redate, retime } from "../../world/cluster/recording/retiming/retime.ts"
import { savedAt } from "../../world/cluster/recording/saved-at.ts"
import { engineId } from "../../world/cluster/engine-id.ts"
import type { CommitTime } from "../../core/sim/commit-times.ts"
import type { Delay } from "../../world/cluster/recording/retiming/delays.ts"
import { scenarioRunnerOf } from "../../world/cluster/hosts.ts"

/** How long a scenario may go on after the recording has ended. */
const overtime = minutes(60)
/** How far a replay goes past the scenario's end, only to check the recorded score and hash. */
const verificationMax = minutes(60)
/** Bounds the work that one file can cause. */
export const replayMax = minutes(12 * 60)
const stride = seconds(2)

/** The part of a student's recording that grading accepts, with the instructor's topology. */
export interface TrustedRun extends Pick<Saved, "engine" | "now" | "outcomes"> {
  readonly topology: Topology
  readonly inputs: readonly Input[]
  readonly commits: readonly CommitTime[]
  /** How the inputs were moved from their recorded times. */
  readonly delays?: readonly Delay[]
}

/** The outcome of a replay. */
export interface Replayed {
  /** The inputs, with the times at which they ran. */
  readonly inputs: readonly Input[]
  /** When the recording was saved, after any waits. */
  readonly now: Micros
  readonly final: ScenarioRunView
  /** From the recorded outcomes. */
  readonly differences: readonly OutcomeDifference[]
  /** The state at the moment the recording was saved, if the replay went that far. */
  readonly whenSaved: { readonly points: number; readonly hash: string } | undefined
}

interface Replay {
  readonly world: World
  readonly runner: () => RunnerState | undefined
  readonly view: () => ScenarioRunView | undefined
}

/** A cluster that will receive these inputs. It may have run already, but not past `until` or the first input. */
export function openReplay(
  topology: Topology,
  inputs: readonly Input[],
  commits: readonly CommitTime[] = [],
  until: Micros = never,
): Replay {
  const world = worldToReplay(topology, { epochMicros, inputs, commits }, until)
  const runner = (): RunnerState | undefined => runnerStateIn(world.kernels[0] as Kernel)
  const view = (): ScenarioRunView | undefined => {
    const state = runner()
    return state && viewScenarioRun(state, world.now, "lifted")
  }
  return { world, runner, view }
}

/** When a scenario with a past opens if the learner does nothing. */
export function openingTime(topology: Topology, start: Input): Micros {
  const { world, view } = openReplay(topology, [start])
  while ((view()?.status ?? "setting") === "setting" && world.now < replayMax) {
    world.run(plus(world.now, stride))
    world.takeOutputs()
  }
  return view()?.openedAt ?? world.now
}

/** Whether a replay contradicts the recording's history hash. Only the engine that wrote the hash can tell. */
export function hasOtherHistory(saved: Saved): boolean {
  if (saved.engine !== engineId || saved.hash === undefined || saved.now > replayMax) return false
  const topology = readTopology({ ...saved.topology, seed: saved.seed })
  if ("error" in topology) return true
  const { world } = openReplay(topology, inputsOf(saved, saved.branch), commitsOf(saved, saved.branch), saved.now)
  while (world.now < saved.now) {
    world.run(Math.min(saved.now, plus(world.now, stride)) as Micros)
    world.takeOutputs()
  }
  return world.hash() !== saved.hash
}

/** The run of another engine with its waits repeated, and the ids of its commits. Undefined if nothing changes. */
export const retimeRun = (run: TrustedRun): TrustedRun | undefined => withTimes(run, retime)

/** The run with the ids of its commits, but without waits. Undefined if nothing changes. */
export const redateRun = (run: TrustedRun): TrustedRun | undefined => withTimes(run, redate)

function withTimes(run: TrustedRun, adjust: typeof retime): TrustedRun | undefined {
  const { engine, topology, inputs, commits, now, outcomes } = run
  if (Math.max(now, inputs.at(-1)?.at ?? 0) > replayMax) return undefined
  const recording = { version: 2, engine, seed: topology.seed, epochMicros, topology, inputs, commits } as const
  const saved = { ...savedAt(recording, now), ...(outcomes && { outcomes }) }
  const adjusted = adjust(saved, run.delays)
  if (adjusted === saved) return undefined
  const { branch } = adjusted
  return { ...run, inputs: inputsOf(adjusted, branch), commits: commitsOf(adjusted, branch), now: adjusted.now }
}

/**
 * Replays a run to its scenario's end. It keeps the recorded times unless those no longer give the recorded outcomes.
 * A run `isExact` if it has this engine and these rules.
 */
export function replayRun(run: TrustedRun, isExact: boolean): Replayed {
  const plain = replayToSaving(run)
  if (isExact || (plain.hasEnded && plain.hasSameOutcomes)) return plain.finish()
  const retimed = plain.hasSameOutcomes ? undefined : retimeRun(run)
  const withWaits = retimed && replayToSaving(retimed).finish()
  if (withWaits && withWaits.final.points === withWaits.final.pointsMax) return withWaits
  const redated = redateRun(run)
  const withoutWaits = (redated ? replayToSaving(redated) : plain).finish()
  // Waiting can push the last actions past a deadline that they had met.
  return withWaits && withWaits.final.points >= withoutWaits.final.points ? withWaits : withoutWaits
}

/** A replay at the moment when its recording was saved. */
interface SavedMoment {
  readonly hasEnded: boolean
  readonly hasSameOutcomes: boolean
  /** Lets the scenario run to its end: handing in early must neither gain nor lose points. */
  finish(): Replayed
}

/** The time from which `overtime` counts. Extra time can move a goal's deadline further than that. */
function lastDeadline(run: ScenarioRunView | undefined, handedInAt: number): number {
  if (run?.taskList) return run.taskList.deadline === never ? handedInAt : Math.max(handedInAt, run.taskList.deadline)
  if (run?.timeFactor === undefined) return handedInAt
  return Math.max(handedInAt, ...run.goals.map(({ openedAt = handedInAt, within = 0 }) => openedAt + within))
}

function replayToSaving({ topology, inputs, commits, now, outcomes }: TrustedRun): SavedMoment {
  const { world, runner, view } = openReplay(topology, inputs, commits, now)
  const runUntilOver = (limit: number): void => {
    while (world.now < limit && runner()?.runState?.endedAt === undefined) {
      if (world.now > replayMax) throw new Error("the run is longer than 12 simulated hours")
      world.run(Math.min(limit, plus(world.now, stride)) as Micros)
      world.takeOutputs()
    }
  }

  runUntilOver(now)
  const isVerified = now - world.now <= verificationMax
  if (isVerified) world.run(now)
  const compare = isVerified ? compareOutcomes : compareDecided
  const differences = outcomes ? compare(outcomes, world.kernels[0] as Kernel, inputs) : []
  const hasSameOutcomes = isVerified && outcomes !== undefined && differences.length === 0
  const whenSaved = isVerified ? { points: view()?.points ?? 0, hash: world.hash() } : undefined
  const finish = (): Replayed => {
    const handedInAt = Math.max(now, inputs.at(-1)?.at ?? 0)
    // No deadline ends untimed tasks, so handing them in submits them.
    if (view()?.taskList?.deadline === never) {
      runUntilOver(handedInAt)
      world.input(scenarioRunnerOf(topology), { type: "play/submit" })
    }
    runUntilOver(lastDeadline(view(), handedInAt) + overtime)
    const final = view()
    assert(final, "the inputs start a scenario")
    return { inputs, now, final, differences, whenSaved }
  }
  return { hasEnded: runner()?.runState?.endedAt !== undefined, hasSameOutcomes, finish }
}
