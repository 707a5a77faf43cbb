import { assert } from "../../base/assert.ts"
import type { Micros } from "../../base/time.ts"
import type { ActorId, Body } from "../../sim/types.ts"
import type { Input } from "../../sim/recording.ts"
import { Archive, viewTimeline } from "../history/branch-logs.ts"
import type { Chronicle } from "../history/history.ts"
import { compareAt } from "../views/compare.ts"
import { listen, type Heard } from "../history/write-listener.ts"
import { Historian } from "../history/causal-query.ts"
import { Journal } from "../history/event-feed.ts"
import type { PlayView } from "../../protocol/scenario.ts"
import { Playbill } from "../history/scenario-runs.ts"
import { Surveyor } from "./capability-survey.ts"
import type { Compared, TimelineView } from "../../protocol/time.ts"
import { View } from "../views/cluster-view.ts"

/** The shortest wall time between two timeline updates. */
const timelineMillis = 250

/**
 * A world's history, with the views and logs that the page receives of it. Across seeks, nothing is reported twice or
 * left out.
 */
export class Past {
  readonly chronicle: Chronicle
  readonly journal: Journal
  readonly view: View
  readonly playbill: Playbill
  readonly historian: Historian
  readonly surveyor: Surveyor
  readonly #archive = new Archive()
  /** Yields to other pending tasks. */
  readonly #turns: () => Promise<void>
  #heard: Heard
  #timeline = { told: "", wallMillis: -Infinity }

  constructor(chronicle: Chronicle, turns: () => Promise<void>) {
    this.chronicle = chronicle
    this.journal = new Journal(this.#archive.of(chronicle.branch, chronicle.branches))
    this.view = new View(chronicle.local, this.journal)
    this.#turns = turns
    this.#heard = listen(chronicle.local)
    this.playbill = new Playbill(() => chronicle.local.kernel)
    this.historian = new Historian(chronicle, this.playbill, () => this.#heard, turns)
    this.surveyor = new Surveyor(chronicle, turns)
    chronicle.onWorld = (local) => {
      this.#heard = listen(local)
      this.#turn()
      this.view.turnTo(local)
    }
  }

  /** Logs what has happened since the last call. `whole` means that the current instant is complete. */
  look(whole: boolean): { readonly interesting: boolean; readonly busy: boolean } {
    return this.view.look(this.chronicle.branch.inputs, whole)
  }

  /** Returns the scenario run if it has changed, and adds its visible steps to the event log. */
  play(): PlayView | null | undefined {
    const { playbill } = this
    const play = playbill.take()
    if (play) this.journal.insert(playbill.linesOf(play))
    return play
  }

  /** Submits an input. In the past, this forks a branch. */
  input(to: ActorId, body: Body): Input {
    const input = this.chronicle.input(to, body)
    this.#turn()
    return input
  }

  fork(name?: string): void {
    this.chronicle.fork(name)
    this.#turn()
  }

  async remove(branch: number): Promise<void> {
    await this.chronicle.remove(branch)
    this.#archive.remove(branch)
  }

  /**
   * Seeks as far towards the target as the event log covers, and returns the time to which the caller must then run
   * with logging. Returns undefined, with nothing changed, if `shouldContinue` cancels.
   */
  async seek(wanted: Micros, branch: number, goesOn: () => boolean | Promise<boolean>): Promise<Micros | undefined> {
    const { chronicle } = this
    const target = chronicle.branches.find(({ id }) => id === branch) ?? chronicle.branch
    const at = Math.min(wanted, target.end) as Micros
    const known = this.#archive.of(target, chronicle.branches).knownUntil
    if (target === chronicle.branch && chronicle.now === at) return at
    return (await chronicle.seek(Math.min(at, known) as Micros, branch, goesOn)) ? at : undefined
  }

  /** Compares the current branch with another at the current time. */
  async compare(branch: number): Promise<Omit<Compared, "type" | "id">> {
    const { branch: shown, branches } = this.chronicle
    const other = branches.find(({ id }) => id === branch)
    assert(other, "the branch to compare must exist")
    return {
      branches: [shown.id, branch],
      ...(await compareAt(
        this.chronicle,
        branch,
        [this.journal.annals, this.#archive.of(other, branches)],
        this.#turns,
      )),
    }
  }

  /** Returns the timeline if it has changed, at most a few times a second. */
  timeline(wallMillis: number): TimelineView | undefined {
    if (wallMillis - this.#timeline.wallMillis < timelineMillis) return undefined
    const view = viewTimeline(this.chronicle.branches, this.journal.annals)
    const told = JSON.stringify(view)
    const changed = told !== this.#timeline.told
    this.#timeline = { told, wallMillis }
    return changed ? view : undefined
  }

  /** Switches the event feed to the current branch's log, if the branch has changed. */
  #turn(): void {
    const { branch, branches } = this.chronicle
    const annals = this.#archive.of(branch, branches)
    if (annals !== this.journal.annals) this.journal.turnTo(annals)
  }
}
