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

/** Between two timelines that are told, in wall time. */
const timelineMillis = 250

/** A world with its past, and what the page was told of it: whichever moment is shown, nothing is told twice and nothing is left out. */
export class Past {
  readonly chronicle: Chronicle
  readonly journal: Journal
  readonly view: View
  readonly playbill: Playbill
  readonly historian: Historian
  readonly surveyor: Surveyor
  readonly #archive = new Archive()
  /** Lets whatever else waits have its turn. */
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

  /** Tells what has happened; `whole`: all of this instant has. */
  look(whole: boolean): { readonly interesting: boolean; readonly busy: boolean } {
    return this.view.look(this.chronicle.branch.inputs, whole)
  }

  /** The play, where it is not as it was told; what it has done and may be known stands among the lines. */
  play(): PlayView | null | undefined {
    const { playbill } = this
    const play = playbill.take()
    if (play) this.journal.insert(playbill.linesOf(play))
    return play
  }

  /** Takes an input: on a branch of its own where this is history. */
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
   * Shows a moment as far as it is known what led there, and gives the moment to which it then has to be run with somebody who listens.
   * Undefined where `goesOn` gave it up: then nothing has changed.
   */
  async seek(wanted: Micros, branch: number, goesOn: () => boolean | Promise<boolean>): Promise<Micros | undefined> {
    const { chronicle } = this
    const target = chronicle.branches.find(({ id }) => id === branch) ?? chronicle.branch
    const at = Math.min(wanted, target.end) as Micros
    const known = this.#archive.of(target, chronicle.branches).knownUntil
    if (target === chronicle.branch && chronicle.now === at) return at
    return (await chronicle.seek(Math.min(at, known) as Micros, branch, goesOn)) ? at : undefined
  }

  /** The branch that is shown beside another one, at the present moment. */
  async compare(branch: number): Promise<Omit<Compared, "type" | "id">> {
    const { branch: shown, branches } = this.chronicle
    const other = branches.find(({ id }) => id === branch)
    assert(other, "who compares names a branch that is there")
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

  /** The timeline where it has changed, a few times a second at most. */
  timeline(wallMillis: number): TimelineView | undefined {
    if (wallMillis - this.#timeline.wallMillis < timelineMillis) return undefined
    const view = viewTimeline(this.chronicle.branches, this.journal.annals)
    const told = JSON.stringify(view)
    const changed = told !== this.#timeline.told
    this.#timeline = { told, wallMillis }
    return changed ? view : undefined
  }

  /** What is known of the branch that is shown is told, where it is another one. */
  #turn(): void {
    const { branch, branches } = this.chronicle
    const annals = this.#archive.of(branch, branches)
    if (annals !== this.journal.annals) this.journal.turnTo(annals)
  }
}
