import { micros, type Micros } from "../../base/time.ts"
import type { BranchView } from "../../protocol/time.ts"

/** A piece of a session's output or input. */
export interface Entry {
  readonly id: number
  readonly text: string
  /** The shell's new directory, if this entry changed it. */
  readonly directory?: string | undefined
  readonly branch: number
  /** Its simulated time; undefined until the next frame supplies it. */
  readonly at: Micros | undefined
  /** For an entered command, the time after which it takes effect. */
  readonly after: Micros
}

/** The most characters retained per session. The oldest are dropped first. */
const charactersMax = 1_000_000

/** Everything that a session has shown, in order and across all branches, each entry with its time. */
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

  /** Adds an entry and returns its ID. With `after`, only a frame later than that time can stamp it. */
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

  /**
   * Stamps the new entries with the world's current branch and time. A command entered in the past belongs to the
   * branch that it forked.
   */
  stamp(branch: number, at: Micros): void {
    for (let i = this.#entries.length - 1; i >= 0 && this.#entries[i]?.at === undefined; i--) {
      const entry = this.#entries[i] as Entry
      if (at > entry.after || branch !== entry.branch) this.#entries[i] = { ...entry, branch, at }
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
    const seen = this.#entries.filter((entry) => entry.at === undefined || entry.at <= (until.get(entry.branch) ?? -1))
    return seen.toSorted((a, b) => (a.at ?? Infinity) - (b.at ?? Infinity) || a.id - b.id)
  }
}
