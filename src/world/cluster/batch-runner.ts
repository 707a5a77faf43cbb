import { parseDuration } from "../../core/base/duration.ts"
import type { Problem } from "../../core/base/shape/shape.ts"
import { micros, minutes, seconds, type Micros } from "../../core/base/time.ts"
import type { ScenarioRunView } from "../scenarios/view.ts"
import type { Recording } from "../../core/sim/recording.ts"
import { bootForCheck, type HeadlessCluster } from "./headless-cluster.ts"
import type { Topology } from "./topology.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import type { WrittenScript } from "../scenarios/script/written.ts"

/** The result of a scenario run. */
export interface RunResult {
  /** The final state of the run, including the timeline steps that are hidden from the learner. */
  readonly scenarioRun: ScenarioRunView
  /** When the run ended or timed out. */
  readonly until: Micros
  /** A recording that can replay the run to any time, also in the page. */
  readonly recording: Recording
  /** The cluster at the end, only to be read. */
  readonly kernel: Kernel
  /**
   * The timeline steps that failed and the likely mistakes of the scenario's author, each with the path of its field in
   * the script.
   */
  readonly warnings: readonly Problem[]
}

/** How long a run that does not end by itself goes on after the last time that its script names. */
const runTimeout = minutes(60)

/** The simulated time after which a run of this script is given up. */
export function runTimeoutOf(script: WrittenScript): Micros {
  const { timeline = [], goals = [] } = script
  const lengthOf = (duration = ""): number => parseDuration(duration) ?? 0
  const lastStep = Math.max(0, ...timeline.map(({ at }) => lengthOf(at)))
  const longestGoal = Math.max(0, ...goals.map(({ within, stable }) => lengthOf(within) + lengthOf(stable)))
  const timeLimit = minutes(script.tasks ? (script.minutes ?? 0) : 0)
  return (lengthOf(script.past) + timeLimit + lastStep + longestGoal + runTimeout) as Micros
}

/** The interval between checks of whether the run has ended. */
const pollInterval = seconds(2)

/**
 * The run as its author must see it: broken if a step's command is malformed, even one that outlasts the run. Such
 * commands get another minute in a copy of the cluster.
 */
export function auditedRun(cluster: HeadlessCluster): ScenarioRunView | undefined {
  const run = cluster.scenarioRun
  if (!run || run.status === "broken") return run
  const isSettled = ({ scenarioRun }: HeadlessCluster): boolean =>
    !scenarioRun?.steps.some((step) => step.awaitsCommand)
  const later = isSettled(cluster) ? cluster : cluster.fork()
  if (later !== cluster) later.runUntil(() => isSettled(later), minutes(1), pollInterval)
  if (later.scenarioRun?.mistakeAt !== undefined) return later.scenarioRun
  const mistake = later.scenarioRun?.toleratedMistake
  return mistake ? { ...run, status: "broken", why: mistake.message, mistakeAt: mistake.path } : run
}

/**
 * Runs scenarios without a UI. The constructor simulates a cluster's first minute once, and each run starts from a copy
 * of that cluster. A run can throw an `EndlessCommand`.
 */
export class BatchRunner {
  readonly #booted: HeadlessCluster
  readonly #warmUp: Micros | undefined

  /** With an experiment's warm-up, its runs are the same as those of its figure. */
  constructor(topology: Topology, warmUp?: Micros) {
    this.#booted = bootForCheck(topology)
    this.#warmUp = warmUp
  }

  /**
   * Runs a script until it ends or times out.
   * `observe` may read the cluster every `pollInterval`.
   */
  run(script: WrittenScript, seed: number, observe?: (cluster: HeadlessCluster) => void): RunResult {
    const cluster = this.#booted.fork()
    const warmUp = this.#warmUp
    // A warm-up begins on the next whole second, and an input takes effect after a microsecond.
    if (warmUp !== undefined) cluster.run(micros(seconds(1) - (cluster.now % seconds(1)) - 1))
    cluster.sendToRunner({ type: "play/start", script, seed, ...(warmUp !== undefined && { warmUp }) })
    const hasEnded = (): boolean => {
      observe?.(cluster)
      return cluster.hasEnded
    }
    cluster.runUntil(hasEnded, runTimeoutOf(script), pollInterval)
    const { recording, kernel } = cluster
    const scenarioRun = auditedRun(cluster)
    if (!scenarioRun) throw new Error("the scenario runner did not start the scenario")
    return { scenarioRun, until: scenarioRun.endedAt ?? cluster.now, recording, kernel, warnings: cluster.warnings }
  }
}
