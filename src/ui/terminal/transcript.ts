import { micros, type Micros } from "../../base/time.ts"
import type { BranchView } from "../../protocol/time.ts"

/** Something that a session has shown. */
export interface Entry {
  readonly id: number
  readonly text: string
  /** The folder that the shell is in from here on, where this changed it. */
  readonly directory?: string | undefined
  readonly branch: number
  /** When in the world's time; undefined until a picture tells. */
  readonly at: Micros | undefined
  /** What is entered happens after this moment. */
  readonly after: Micros
}

/** So many characters of a session are kept, oldest let go first. */
const charactersMax = 1_000_000

/** What a session has shown, in order: of every branch, each part at its moment. */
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

  /** Gives the entry's number. `after`: the moment after which it happens, where no picture can have told of it yet. */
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

  /** The world has got to this moment: what was shown since it was told last lies there. A change of the past lies on the branch that it began. */
  stamp(branch: number, at: Micros): void {
    for (let i = this.#entries.length - 1; i >= 0 && this.#entries[i]?.at === undefined; i--) {
      const entry = this.#entries[i] as Entry
      if (at > entry.after || branch !== entry.branch) this.#entries[i] = { ...entry, branch, at }
    }
  }

  /** What had been shown at a moment of a branch: of its parents what lies before the fork. */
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
