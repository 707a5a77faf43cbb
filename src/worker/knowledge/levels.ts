import type { Micros } from "../../core/base/time.ts"
import { highestLevel, type Knowledge } from "../../world/scenarios/knowledge.ts"
import type { KnowledgeRequest } from "../protocol/knowledge.ts"
import type { ScenarioRunView } from "../protocol/scenario.ts"
import { hasFixedLevel } from "./policy.ts"

/** Remembers the levels of knowledge that the user has chosen and that hints have revealed. A rewind undoes neither. */
export class Levels {
  /** The current run or, after a rewind to before its start, the run that follows. */
  #run: ScenarioRunView | undefined
  #isBeforeRun = false
  /** By when their run began. */
  readonly #chosen = new Map<Micros | null, Knowledge>()
  readonly #revealed = new Map<Micros | null, Knowledge>()

  choose({ level, run }: KnowledgeRequest): void {
    const key = run === null && this.#isBeforeRun ? this.#begunAt : run
    this.#chosen.set(key, level)
    this.#revealed.delete(key)
  }

  forgetRevealed(): void {
    this.#revealed.clear()
  }

  /** The run whose rules apply at the time shown, and its level. */
  at(
    shown: ScenarioRunView | undefined,
    isInPast: boolean,
  ): { readonly run: ScenarioRunView | undefined; readonly level: Knowledge } {
    // Before a run's start, the event log and the timeline would still show its future.
    // A branch from before an incident's start could be compared with the incident.
    this.#isBeforeRun = !shown && this.#run !== undefined && (isInPast || hasFixedLevel(this.#run))
    if (!this.#isBeforeRun) this.#run = shown
    const [run, key] = [this.#run, this.#begunAt]
    if (run?.levelMin) this.#revealed.set(key, highestLevel(run.levelMin, this.#revealed.get(key)))
    return { run, level: highestLevel(this.#revealed.get(key), hasFixedLevel(run) ? undefined : this.#chosen.get(key)) }
  }

  get #begunAt(): Micros | null {
    return this.#run?.begunAt ?? null
  }
}
