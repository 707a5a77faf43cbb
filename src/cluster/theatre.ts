import type { JsonObject } from "../base/json.ts"
import { listAt, numberAt } from "../base/json-path.ts"
import type { Problem } from "../base/shape/shape.ts"
import { minutes, plus, seconds, type Micros } from "../base/time.ts"
import type { PlayView } from "../scenarios/view.ts"
import type { Recording } from "../sim/recording.ts"
import { boot, type Stage } from "./stage.ts"
import type { Topology } from "./topology.ts"

/** The result of a scenario run. */
export interface Performed {
  /** The run's final view, with all hidden steps revealed. */
  readonly play: PlayView
  /** When the run ended or timed out. */
  readonly until: Micros
  /** A recording that can replay the run to any time, also in the page. */
  readonly recording: Recording
  /** Failed steps and likely mistakes of the author, with paths into the script. */
  readonly warnings: readonly Problem[]
}

/** The timeout of a run that does not end by itself. */
const longest = minutes(60)
/** The interval between checks of whether the run has ended. */
const look = seconds(2)

/** Runs scenarios without a UI. It boots a cluster for its first minute once, and forks it for each run. */
export class Theatre {
  readonly #booted: Stage

  constructor(topology: Topology) {
    this.#booted = boot(topology)
  }

  /** Runs a script to its end. */
  play(script: JsonObject, seed: number): Performed {
    const stage = this.#booted.fork()
    stage.tell({ type: "play/start", script, seed })
    const timeLimit = minutes(listAt(script, "tasks").length > 0 ? numberAt(script, "minutes") : 0)
    stage.runUntil(() => stage.isOver, plus(timeLimit, longest), look)
    const { play, recording } = stage
    if (!play) throw new Error("the scenario runner did not start the scenario")
    return { play, until: play.endedAt ?? stage.now, recording, warnings: stage.warnings }
  }
}
