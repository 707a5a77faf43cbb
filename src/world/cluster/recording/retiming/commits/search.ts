// Orrery 0.3.0 did not record the times of commits. This finds the times at which they get the ids that inputs quote.
import { groupBy } from "../../../../../core/base/group.ts"
import type { Sliced } from "../../../../../core/base/slices.ts"
import { draftKey } from "../../../../../core/git/drafts.ts"
import type { CommitTime } from "../../../../../core/sim/commit-times.ts"
import { ancestryOf, costOf, redraft, versionAt, type MadeCommit, type Version } from "./made-commit.ts"
import { tryNearbyTimes } from "./nearby-times.ts"
import type { Quote } from "./quotes.ts"

/** A quote, and the commits that it can mean. */
export interface ScopedQuote extends Quote {
  readonly among: ReadonlySet<MadeCommit>
}

export interface Guess extends Pick<CommitTime, "key" | "seconds"> {
  /** Whether the recording or a quote confirms it. */
  readonly isSettled: boolean
}

export interface SearchResult {
  /** The key and time of every commit. Undefined if no more quotes match than in the replay. */
  readonly times: ReadonlyMap<MadeCommit, Guess> | undefined
  readonly work: number
}

/** The work that one search may take, in hashes. */
const [briefWork, thoroughWork] = [20_000, 600_000]
const triesPerSlice = 500
const prefixMin = 4
/** Each commit of a chain takes a frame of the stack. */
const chainMax = 200

/** With more tries, the chance that an id matches by accident would exceed 1 in 100, or 1 in 2,000 if it is unlikely. */
const triesFor = ({ prefix, isLikely }: Quote): number =>
  Number.parseInt("f".repeat(prefix.length), 16) / (isLikely ? 100 : 2_000)

export class TimeSearch {
  /** Each comes after those that it needs. */
  readonly #commits: readonly MadeCommit[]
  readonly #versions = new Map<MadeCommit, Version>()
  /** The commits whose time is recorded, or confirmed by a quote. */
  readonly #settled: Set<MadeCommit>
  #work = 0

  constructor(commits: readonly MadeCommit[]) {
    this.#commits = commits
    this.#settled = new Set(commits.filter(({ source }) => source === "recording"))
  }

  *run(quotes: readonly ScopedQuote[], workMax: number): Sliced<SearchResult> {
    let times: SearchResult["times"]
    for (let open = this.#unmatched(quotes); open.length > 0; open = this.#unmatched(open)) {
      // Once an id is corrected, the command that quotes it may make the other commits. Only another replay can tell.
      const isThorough = !times && this.#hasUnsettledByClock() && open.some(({ isLikely }) => isLikely)
      const limit = Math.min(workMax, this.#work + (isThorough ? thoroughWork : briefWork))
      if (!(yield* this.#matchOne(open, limit))) break
      times = this.#remakeAll()
    }
    return { times, work: this.#work }
  }

  #hasUnsettledByClock(): boolean {
    return this.#commits.some((commit) => commit.source === "clock" && !this.#settled.has(commit))
  }

  /** Settles the commits that the other quotes name. */
  #unmatched(quotes: readonly ScopedQuote[]): readonly ScopedQuote[] {
    return quotes.filter(({ prefix, among }) => {
      const match = [...among].find((commit) => (this.#versions.get(commit) ?? commit).id.startsWith(prefix))
      if (match) for (const commit of ancestryOf(match)) this.#settled.add(commit)
      return !match
    })
  }

  *#matchOne(open: readonly ScopedQuote[], workMax: number): Sliced<boolean> {
    const byStart = groupBy(open, ({ prefix }) => prefix.slice(0, prefixMin))
    const chains = this.#chainsTo(open)
    const triesMax = Math.max(...open.map(triesFor))
    let tries = 0
    for (let weightMax = 1; weightMax <= thoroughWork; weightMax *= 3)
      for (const chain of chains) {
        const versions = new Map(this.#versions)
        for (const [commit, { id }] of tryNearbyTimes(chain, versions, weightMax)) {
          this.#work += costOf(commit)
          if (++tries > triesMax || this.#work > workMax) return false
          if (tries % triesPerSlice === 0) yield
          const matches = byStart.get(id.slice(0, prefixMin))?.filter(({ prefix }) => id.startsWith(prefix))
          if (!matches?.some((quote) => quote.among.has(commit) && tries <= triesFor(quote))) continue
          for (const each of ancestryOf(commit)) {
            this.#versions.set(each, versions.get(each) ?? each)
            this.#settled.add(each)
          }
          return true
        }
      }
    return false
  }

  /** The unsettled commits that the quotes can mean, in one chain for each that no other needs, latest first. */
  #chainsTo(open: readonly ScopedQuote[]): readonly (readonly MadeCommit[])[] {
    const unsettled = this.#commits.filter((commit) => !this.#settled.has(commit))
    const targets = unsettled.filter((commit) => open.some(({ among }) => among.has(commit)))
    const needed = new Set(targets.flatMap(({ needs }) => needs))
    return targets
      .filter((commit) => !needed.has(commit))
      .toReversed()
      .map(ancestryOf)
      .map((ancestry) => unsettled.filter((commit) => ancestry.has(commit)).slice(0, chainMax))
  }

  /** Passes new ids on to the commits that need them. */
  #remakeAll(): ReadonlyMap<MadeCommit, Guess> {
    const times = new Map<MadeCommit, Guess>()
    for (const commit of this.#commits) {
      const madeAt = redraft(commit, this.#versions)
      const { seconds } = this.#versions.get(commit) ?? commit
      this.#versions.set(commit, versionAt(madeAt, seconds))
      this.#work += costOf(commit)
      times.set(commit, { key: draftKey(madeAt), seconds, isSettled: this.#settled.has(commit) })
    }
    return times
  }
}
