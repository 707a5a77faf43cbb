import type { JsonObject } from "../base/json.ts"
import { listAt, numberAt } from "../base/json-path.ts"
import type { Problem } from "../base/shape/shape.ts"
import { minutes, plus, seconds, type Micros } from "../base/time.ts"
import type { ScenarioRunView } from "../scenarios/view.ts"
import type { Recording } from "../sim/recording.ts"
import { boot, type HeadlessCluster } from "./headless-cluster.ts"
import type { Topology } from "./topology.ts"

/** The result of a scenario run. */
export interface RunResult {
  /** The run's final view, with all hidden steps revealed. */
  readonly scenarioRun: ScenarioRunView
  /** When the run ended or timed out. */
  readonly until: Micros
  /** A recording that can replay the run to any time, also in the page. */
  readonly recording: Recording
  /** Failed steps and likely mistakes of the author, with paths into the script. */
  readonly warnings: readonly Problem[]
}

/** The timeout of a run that does not end by itself. */
const runTimeout = minutes(60)
/** The interval between checks of whether the run has ended. */
const pollInterval = seconds(2)

/** Runs scenarios without a UI. It boots a cluster for its first minute once, and forks it for each run. */
export class BatchRunner {
  readonly #booted: HeadlessCluster

  constructor(topology: Topology) {
    this.#booted = boot(topology)
  }

  /** Runs a script to its end. */
  run(script: JsonObject, seed: number): RunResult {
    const cluster = this.#booted.fork()
    cluster.sendToRunner({ type: "play/start", script, seed })
    const timeLimit = minutes(listAt(script, "tasks").length > 0 ? numberAt(script, "minutes") : 0)
    cluster.runUntil(() => cluster.hasEnded, plus(timeLimit, runTimeout), pollInterval)
    const { scenarioRun, recording } = cluster
    if (!scenarioRun) throw new Error("the scenario runner did not start the scenario")
    return { scenarioRun, until: scenarioRun.endedAt ?? cluster.now, recording, warnings: cluster.warnings }
  }
}
