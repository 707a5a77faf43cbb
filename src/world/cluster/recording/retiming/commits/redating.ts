// Gives the commits of a replay with other timings the seconds that they had in the recorded run.
import type { Sliced } from "../../../../../core/base/slices.ts"
import { millis, type Micros } from "../../../../../core/base/time.ts"
import type { CommitDraft } from "../../../../../core/git/drafts.ts"
import type { ObjectId } from "../../../../../core/git/types.ts"
import { clockSeconds, type CommitDating, type CommitTime } from "../../../../../core/sim/commit-times.ts"
import type { Saved, SavedBranch } from "../../../../../core/sim/recording.ts"
import { inputsOf } from "../../branch-inputs.ts"
import { delayedInputTime, type Delay } from "../delays.ts"
import type { CommitIndex, Estimate, MadeCommit } from "./made-commit.ts"
import { quotesOn, type Quote } from "./quotes.ts"
import { newCommitIndex, searchTimes } from "./search.on-demand.ts"
import type { Guess, ScopedQuote } from "./search.ts"

/** What the searches so far have found for each branch. */
export class Guesses {
  readonly times = new Map<number, readonly Guess[]>()
  /** Bounds the hashes that one recording can cause. */
  workLeft = 1_000_000
}

/** How far the replay of a branch has come. Later inputs may yet be delayed. */
export interface Progress {
  readonly branch: SavedBranch
  readonly delays: readonly Delay[]
  /** The number of the last input that was sent. */
  readonly lastSent: number
}

/** A commit that is made this soon after an input has waited for nothing in the cluster. */
const directlyAfter = millis(20)

const nameOf = ({ key, at }: Pick<CommitTime, "key" | "at">): string => `${key}@${at}`

/** Dates the commits of one replay of all branches. */
export class Redating {
  readonly #saved: Saved
  readonly #guesses: Guesses
  readonly #applied: readonly Delay[]
  readonly #quotes: ReadonlyMap<number, readonly Quote[]>
  /** Also has the commits of copies that ran ahead. */
  readonly #seconds = new Map<string, number>()
  /** The same commits, described for the search. Empty if nothing is quoted. */
  readonly #made = new Map<string, MadeCommit>()
  /** The objects in the replay's repositories that a quote matches. */
  readonly #quotedObjects = new Set<ObjectId>()
  #index: CommitIndex | undefined
  #current: Progress | undefined

  /** `applied` lists the delays that the inputs of `saved` already have. */
  constructor(saved: Saved, guesses: Guesses, applied: readonly Delay[]) {
    this.#saved = saved
    this.#guesses = guesses
    this.#applied = applied
    this.#quotes = new Map(saved.branches.map(({ id }) => [id, quotesOn(saved, id)]))
  }

  /** Whether the recording says anything about the ids of its commits. */
  get isNeeded(): boolean {
    return this.#hasQuotes || this.#saved.branches.some(({ commits }) => commits)
  }

  get #hasQuotes(): boolean {
    return [...this.#quotes.values()].some((quotes) => quotes.length > 0)
  }

  follow(progress: Progress): void {
    this.#current = progress
  }

  readonly date: CommitDating = (draft, at, earlier) => {
    const name = nameOf({ key: draft.key, at })
    if (this.#seconds.has(name) || !this.#current) return this.#seconds.get(name)
    const { branch } = this.#current
    const estimate = this.#estimate(this.#current, draft, at, earlier)
    this.#seconds.set(name, estimate.seconds)
    if (!this.#hasQuotes) return estimate.seconds
    this.#index ??= newCommitIndex()
    this.#made.set(name, this.#index.add(draft, estimate, this.#commitsOf(earlier)))
    for (const { prefix } of this.#quotes.get(branch.id) ?? [])
      for (const id of draft.objects.idsWithPrefix(prefix)) this.#quotedObjects.add(id)
    return estimate.seconds
  };

  /** Changes the guesses so that more quotes name one of the commits that their branch made. False if it cannot. */
  *improve(byBranch: ReadonlyMap<number, readonly CommitTime[]>): Sliced<boolean> {
    const commits = [...this.#made.values()]
    const quotes = [...byBranch].flatMap(([branch, times]) => this.#scopedQuotes(branch, this.#commitsOf(times)))
    if (commits.length === 0 || quotes.length === 0) return false
    const { times, work } = yield* searchTimes(commits, quotes, this.#guesses.workLeft)
    this.#guesses.workLeft -= work
    if (!times) return false
    for (const [branch, own] of byBranch)
      this.#guesses.times.set(branch, inOrder(this.#commitsOf(own).flatMap((commit) => times.get(commit) ?? [])))
    return true
  }

  #estimate(
    { branch, delays, lastSent }: Progress,
    { key }: CommitDraft,
    at: Micros,
    earlier: readonly CommitTime[],
  ): Estimate {
    // After `git reset`, the same commit can be made again at another time.
    const repetition = earlier.filter((time) => time.key === key).length
    const secondsIn = (times: readonly (CommitTime | Guess)[] = []): number | undefined =>
      times.filter((time) => time.key === key)[repetition]?.seconds
    const input = inputsOf(this.#saved, branch.id).findLast(
      (each) => each.number <= lastSent && delayedInputTime(each, delays) <= at,
    )
    const waited = input ? delayedInputTime(input, [...this.#applied, ...delays]) - input.at : 0
    const followsInput = input !== undefined && at - delayedInputTime(input, delays) <= directlyAfter
    const expectedSeconds = clockSeconds(this.#saved.epochMicros, at - waited)
    const recorded = secondsIn(branch.commits)
    return {
      seconds: recorded ?? secondsIn(this.#guesses.times.get(branch.id)) ?? expectedSeconds,
      expectedSeconds,
      lastInput: input?.number ?? 0,
      waitedSeconds: clockSeconds(this.#saved.epochMicros, at) - expectedSeconds,
      source: recorded === undefined ? (followsInput ? "input" : "clock") : "recording",
    }
  }

  /** Leaves out the quotes of objects that no timing changes, such as a lesson's declared commits. */
  #scopedQuotes(branch: number, commits: readonly MadeCommit[]): readonly ScopedQuote[] {
    const made = new Set([...this.#made.values()].map(({ id }) => id))
    const constant = [...this.#quotedObjects].filter((id) => !made.has(id))
    const quotes = this.#quotes.get(branch) ?? []
    return quotes
      .filter(({ prefix }) => !constant.some((id) => id.startsWith(prefix)))
      .map((quote) => ({ ...quote, among: new Set(commits.filter(({ lastInput }) => lastInput <= quote.input)) }))
  }

  #commitsOf(times: readonly CommitTime[]): readonly MadeCommit[] {
    return times.flatMap((time) => this.#made.get(nameOf(time)) ?? [])
  }
}

/** A quote cannot tell apart two commits that differ only in their time, but the first must have the earlier one. */
function inOrder(guesses: readonly Guess[]): readonly Guess[] {
  return guesses.map((guess) => {
    const twins = guesses.filter(({ key, isSettled }) => isSettled && key === guess.key)
    return twins.toSorted((a, b) => a.seconds - b.seconds)[twins.indexOf(guess)] ?? guess
  })
}
