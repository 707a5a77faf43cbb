import { micros, type Micros } from "../../../core/base/time.ts"
import type { BranchView } from "../../../worker/protocol/time.ts"

/** A piece of a session's output or input. */
export interface Entry {
  readonly id: number
  readonly text: string
  /** The shell's new directory, if this entry changed it. */
  readonly directory?: string | undefined
  readonly branch: number
  /** Its simulated time; undefined until `stamp` sets it, on the engine's next update. */
  readonly at: Micros | undefined
  /**
   * For a command that the user entered, the time at which it was entered; -1 for other entries. `stamp` leaves the
   * entry without a time until the simulation is past this one or on another branch, since the command takes effect
   * only then.
   */
  readonly after: Micros
  /**
   * Set for a command that ran in a copy of the past. Its time is the end of its branch, and it stays visible at
   * earlier times, so that the outputs of two moments can be compared.
   */
  readonly isUnrecorded?: true | undefined
}

/** The most characters retained per session. The oldest are dropped first. */
const charactersMax = 1_000_000

/**
 * Everything that a terminal session has shown, in order and across all branches of the simulation's history. Each
 * entry has its simulated time.
 */
export class Transcript {
  #entries: Entry[] = []
  #characters = 0
  #next = 1

  get entries(): readonly Entry[] {
    return this.#entries
  }

  restore(entries: readonly Entry[]): void {
    this.#entries = [...entries]
    this.#characters = entries.reduce((sum, { text }) => sum + text.length, 0)
    this.#next = (entries.at(-1)?.id ?? 0) + 1
  }

  /**
   * Adds an entry and returns its ID. If `after` is given, `stamp` skips the entry until the simulation is past that
   * time or on another branch.
   */
  add(
    text: string,
    branch: number,
    { after = micros(-1), directory }: { readonly after?: Micros; readonly directory?: string } = {},
  ): number {
    this.#entries.push({ id: this.#next, text, branch, at: undefined, after, directory })
    this.#characters += text.length
    while (this.#characters > charactersMax && this.#entries.length > 1)
      this.#characters -= this.#entries.shift()?.text.length ?? 0
    return this.#next++
  }

  /** Marks the entries from `firstId` on as those of a command in a copy. `end` is the end of their branch. */
  markUnrecorded(firstId: number, end: Micros): void {
    // Lines that were refused at the same moment have no time yet either.
    const from = Math.min(firstId, this.#entries.find(({ at }) => at === undefined)?.id ?? firstId)
    this.#update(from, (entry) => (entry.isUnrecorded ? entry : { ...entry, at: end, isUnrecorded: true }))
  }

  /** Takes that mark back, because the command has started a branch after all. */
  markRecorded(firstId: number): void {
    this.#update(firstId, (entry) => ({ ...entry, at: undefined, isUnrecorded: undefined }))
  }

  /** A change of directory in a copy ends when the user leaves the past. Returns whether there was one. */
  dropUnrecordedDirectories(): boolean {
    const { length } = this.#entries
    this.#entries = this.#entries.filter(({ isUnrecorded, directory }) => !isUnrecorded || directory === undefined)
    return this.#entries.length < length
  }

  #update(firstId: number, change: (entry: Entry) => Entry): void {
    for (let i = this.#entries.length - 1; (this.#entries[i]?.id ?? 0) >= firstId; i--)
      this.#entries[i] = change(this.#entries[i] as Entry)
  }

  /**
   * Gives the entries that have no time yet the simulation's current branch and time. A command entered in the past
   * thus belongs to the new branch that it started.
   */
  stamp(branch: number, at: Micros): void {
    const first = this.#entries.findLastIndex((entry) => entry.at !== undefined) + 1
    for (let i = first; i < this.#entries.length; i++) {
      const entry = this.#entries[i] as Entry
      // What follows a command waits with it, so that a refusal does not appear above it.
      if (at <= entry.after && branch === entry.branch) return
      this.#entries[i] = { ...entry, branch, at }
    }
  }

  /** The entries visible at a time on a branch, including those of its ancestors before each fork. */
  upTo(branch: number, now: Micros, branches: readonly BranchView[]): readonly Entry[] {
    const until = new Map<number, number>()
    let limit: number = now
    for (let id: number | undefined = branch; id !== undefined && !until.has(id);) {
      until.set(id, limit)
      const view = branches.find((each) => each.id === id)
      limit = Math.min(limit, view?.forkedAt ?? limit)
      id = view?.parent
    }
    const isVisible = ({ at, branch: own, isUnrecorded }: Entry): boolean =>
      at === undefined || at <= (until.get(own) ?? -1) || (isUnrecorded === true && own === branch)
    const seen = this.#entries.filter(isVisible)
    return seen.toSorted((a, b) => (a.at ?? Infinity) - (b.at ?? Infinity) || a.id - b.id)
  }
}
