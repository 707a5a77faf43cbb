import { groupBy } from "../../../core/base/group.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import { arrowId, type CallRate } from "../../protocol/map.ts"
import type { Loss } from "../../protocol/visits.ts"

interface Ends {
  readonly from: string
  readonly to: string
}

/** A request that was followed to its end. */
export interface Sample extends Ends {
  readonly sentAt: Micros
  readonly failure: Loss["failure"] | undefined
  /** Whether it was sent on to a Pod. One to a wrong name or port was not. */
  readonly hasArrived: boolean
}

export interface Failing extends Ends, Pick<Sample, "hasArrived"> {
  readonly failure: Loss["failure"]
}

/** At a high speed fewer requests are followed, so the span grows. */
const spanAt = (speed: number): number => seconds(10) * Math.max(1, speed / 2)
/** So many of an arrow's latest requests decide whether it fails. */
const decidingCount = 6
/** A request that was sent just after a repair can still fail, until every node has the new rules. */
const settlingSpan = seconds(2)

const ownSources = ["browser", "terminal"]

/** The requests between the map's cards in the last seconds. All are counted, and some are followed to their end. */
export class CallMeter {
  #samples: readonly Sample[] = []
  #counts: readonly { readonly id: string; readonly at: Micros; readonly count: number }[] = []
  #countsSince: Micros | undefined
  #settledAt = 0
  #span = spanAt(1)

  add(now: Micros, speed: number, samples: readonly Sample[], sent: readonly (Ends & { count: number })[]): void {
    this.#span = spanAt(speed)
    const oldest = now - this.#span
    const isRecent = ({ sentAt }: Sample): boolean => sentAt >= Math.max(oldest, this.#settledAt)
    // The user's own requests are few, and the latest is what counts.
    const isSuperseded = ({ from }: Sample): boolean =>
      ownSources.includes(from) && samples.some((each) => each.from === from)
    this.#samples = [...this.#samples.filter((each) => !isSuperseded(each)), ...samples].filter(isRecent)
    const expired = this.#counts.findLast(({ at }) => at < oldest)
    this.#counts = [
      ...this.#counts.filter(({ at }) => at >= oldest),
      ...sent.map(({ from, to, count }) => ({ id: arrowId(from, to), at: now, count })),
    ]
    this.#countsSince = expired?.at ?? this.#countsSince ?? now
  }

  /** Drops the outcomes so far. After a repair they would put the blame on a card that has never been at fault. */
  forgetOutcomes(now: Micros): void {
    this.#samples = []
    this.#settledAt = now + settlingSpan
  }

  /** The arrows whose latest request failed, or two of the last few. */
  get failing(): readonly Failing[] {
    return [...this.#byArrow.values()].flatMap((all) => {
      const latest = all.toSorted((a, b) => a.sentAt - b.sentAt).slice(-decidingCount)
      const failed = latest.filter(({ failure }) => failure)
      const last = failed.at(-1)
      if (!last?.failure || (failed.length < 2 && last !== latest.at(-1))) return []
      return { from: last.from, to: last.to, failure: last.failure, hasArrived: last.hasArrived }
    })
  }

  rates(now: Micros): Readonly<Record<string, CallRate>> {
    const elapsed = Math.max(seconds(1), now - (this.#countsSince ?? now))
    const samples = this.#byArrow
    return Object.fromEntries(
      [...groupBy(this.#counts, ({ id }) => id)].map(([id, counts]) => {
        const total = counts.reduce((sum, { count }) => sum + count, 0)
        const own = samples.get(id) ?? []
        const failingShare = own.length > 0 ? own.filter(({ failure }) => failure).length / own.length : undefined
        return [id, { perSecond: Number(((total * seconds(1)) / elapsed).toPrecision(2)), failingShare }]
      }),
    )
  }

  get #byArrow(): ReadonlyMap<string, readonly Sample[]> {
    return groupBy(this.#samples, ({ from, to }) => arrowId(from, to))
  }
}
