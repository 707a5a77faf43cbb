import { never, type Micros } from "../../base/time.ts"
import type { Event } from "../../sim/types.ts"
import type { Line } from "../../protocol/protocol.ts"
import type { Curve, TimelineView } from "../../protocol/time.ts"

/** An event's position in the total order. */
export type Place = Pick<Event, "at" | "from" | "seq">

/** The most lines per branch. Beyond it, ordinary lines are dropped before interesting ones. */
const linesMax = 3_000
/** The number of lines left after trimming. */
const linesKept = 2_000
const bucketsMax = 240
const widthMicrosMin = 1_000_000
const pointsMax = 500

/**
 * The bounded record of one branch: its event lines, its write activity and its ready Pods over time. Events for which
 * {@link covers} is true are already logged, so replaying them after a rewind adds nothing twice.
 */
export class Annals {
  #lines: readonly Line[] = []
  #forgotten: TimelineView["forgotten"]
  #widthMicros = widthMicrosMin
  #counts: readonly number[] = []
  #ready: Curve = { at: [], values: [] }
  /** The position of the last logged event. Its `seq` is `never` if the whole instant is logged. */
  #known: Place = { at: 0 as Micros, from: 0 as Event["from"], seq: 0 }
  #inputsTold = 0

  get lines(): readonly Line[] {
    return this.#lines
  }

  get forgotten(): TimelineView["forgotten"] {
    return this.#forgotten
  }

  get activity(): TimelineView["activity"] {
    return { widthMicros: this.#widthMicros, counts: this.#counts }
  }

  /** The number of ready Pods outside kube-system over time. */
  get ready(): Curve {
    return this.#ready
  }

  /** How many of the branch's inputs have been logged. */
  get inputsTold(): number {
    return this.#inputsTold
  }

  /** The last instant whose events have all been logged. */
  get knownUntil(): Micros {
    return this.#known.seq === never ? this.#known.at : (Math.max(0, this.#known.at - 1) as Micros)
  }

  /** Whether the effects of an event have been logged. */
  knows({ at, from, seq }: Place): boolean {
    const known = this.#known
    return at !== known.at ? at < known.at : from !== known.from ? from < known.from : seq <= known.seq
  }

  /** Marks everything up to and including this event as logged. */
  learn(place: Place): void {
    if (!this.knows(place)) this.#known = place
  }

  learnWhole(at: Micros): void {
    this.learn({ at, from: never as number as Event["from"], seq: never })
  }

  tellInputs(count: number): void {
    this.#inputsTold = count
  }

  addLines(lines: readonly Line[]): void {
    if (lines.length === 0) return
    this.#lines = [...this.#lines, ...lines]
    if (this.#lines.length > linesMax) this.#letGo()
  }

  /** Inserts lines in time order, and returns those that were new. */
  insertLines(lines: readonly Line[]): readonly Line[] {
    const known = new Set(this.#lines.map(nameOf))
    const news = lines.filter((line) => line.at > (this.#forgotten?.until ?? -1) && !known.has(nameOf(line)))
    if (news.length > 0) this.#lines = [...this.#lines, ...news].toSorted((a, b) => a.at - b.at)
    return news
  }

  /** Counts one write to etcd. */
  countWrite(at: Micros): void {
    while (at >= this.#widthMicros * bucketsMax) this.#widen()
    const bucket = Math.floor(at / this.#widthMicros)
    const counts = [...this.#counts]
    while (counts.length <= bucket) counts.push(0)
    counts[bucket] = (counts[bucket] ?? 0) + 1
    this.#counts = counts
  }

  /** Records that `count` Pods are ready from `at` on. */
  countReady(at: Micros, count: number): void {
    const { at: moments, values } = this.#ready
    if (values.at(-1) === count || (values.length === 0 && count === 0)) return
    const again = moments.at(-1) === at
    this.#ready = thinned({
      at: [...(again ? moments.slice(0, -1) : moments), at],
      values: [...(again ? values.slice(0, -1) : values), count],
    })
  }

  /** Copies the log for a branch that is identical until `at` and shares the first `inputs` inputs. */
  upTo(at: Micros, inputs: number): Annals {
    const copy = new Annals()
    copy.#lines = this.#lines.filter((line) => line.at <= at)
    copy.#forgotten = this.#forgotten
    copy.#widthMicros = this.#widthMicros
    copy.#counts = countsUpTo(this.#counts, at / this.#widthMicros)
    const points = this.#ready.at.filter((moment) => moment <= at).length
    copy.#ready = { at: this.#ready.at.slice(0, points), values: this.#ready.values.slice(0, points) }
    copy.#inputsTold = Math.min(this.#inputsTold, inputs)
    if (this.knows({ at, from: 0 as Event["from"], seq: 0 })) copy.learnWhole(at)
    else copy.#known = this.#known
    return copy
  }

  #letGo(): void {
    const excess = this.#lines.length - linesKept
    let plain = this.#lines.filter(({ interesting }) => !interesting).length
    // Recent ordinary lines matter too, so a tenth of the log is reserved for them.
    const plainGone = Math.min(excess, Math.max(0, plain - linesKept / 10))
    plain = plainGone
    let marked = excess - plainGone
    const gone: Line[] = []
    this.#lines = this.#lines.filter((line) => {
      const goes = line.interesting ? marked-- > 0 : plain-- > 0
      if (goes) gone.push(line)
      return !goes
    })
    this.#forgotten = { until: gone.at(-1)?.at ?? (0 as Micros), lines: (this.#forgotten?.lines ?? 0) + gone.length }
  }

  #widen(): void {
    this.#widthMicros *= 2
    this.#counts = Array.from(
      { length: Math.ceil(this.#counts.length / 2) },
      (_, i) => (this.#counts[2 * i] ?? 0) + (this.#counts[2 * i + 1] ?? 0),
    )
  }
}

const nameOf = ({ at, say, about }: Line): string => `${at} ${say} ${JSON.stringify(about)}`

/** Truncates the buckets at a fork. The bucket that contains the fork keeps a proportional share of its writes. */
function countsUpTo(counts: readonly number[], end: number): readonly number[] {
  const whole = Math.floor(end)
  const share = Math.round((counts[whole] ?? 0) * (end - whole))
  return [...counts.slice(0, whole), ...(share > 0 ? [share] : [])]
}

/** Downsamples a curve that exceeds the limit to half of it. Of points that are close together, the last is kept. */
function thinned(curve: Curve): Curve {
  if (curve.at.length <= pointsMax) return curve
  let { at, values } = curve
  for (let width = 1_000; at.length > pointsMax / 2; width *= 2) {
    const stays = (i: number): boolean =>
      Math.floor((at[i] ?? 0) / width) !== Math.floor((at[i + 1] ?? Infinity) / width)
    const kept = at.map((_, i) => stays(i))
    values = values.filter((_, i) => kept[i])
    at = at.filter((_, i) => kept[i])
  }
  return { at, values }
}
