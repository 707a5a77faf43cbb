import { millis, minutes, seconds, type Micros } from "../../core/base/time.ts"
import type { Path } from "../../teaching/path/contract.ts"
import type { PathHop, RequestChoice, RequestsListed, RequestsQuery, RequestsStatus } from "../protocol/request-path.ts"
import type { AuditedRequest } from "../../teaching/diagnosis/facts/audit.ts"
import { CapturedRequest } from "../observers/packets/captured-request.ts"
import { PacketCapture, sampleInterval } from "../observers/packets/packet-capture.ts"
import {
  followedAmong,
  inOrderOfTime,
  notableAmong,
  summaryOf,
  withoutFreshRepeats,
  type SentRequest,
} from "../paths/learners-requests.ts"
import { localOf, type History } from "./history.ts"

/** How far back the first search looks for the requests of all programs, and at most for the learner's. */
const recentSpan = seconds(30)
const earlierSpan = minutes(10)
/** The first search reaches back over this many of the learner's inputs. */
const inputsSearched = 20
/** How long a replay goes on after the requests that it looks for have begun, so that they can end. */
const completionSpan = seconds(15)
/** How far a request may be from the time that a choice gives. */
const nearby = seconds(1)
const eventsPerYield = 200

/** The requests that began between `from` and `to`, as they were at `until`. */
interface Replay {
  readonly from: Micros
  readonly to: Micros
  readonly until: Micros
  readonly requests: readonly CapturedRequest[]
}

/**
 * The requests up to the current time, and their paths. Those since the last seek are captured as they happen. Earlier
 * ones are found by replaying the past in a scratch world.
 */
export class RequestLog {
  readonly #history: History
  readonly #yieldToTasks: () => Promise<void>
  #live: PacketCapture
  /** Since when `#live` has captured the learner's requests, and since when those of all programs. */
  #commandsSince: Micros
  #allSince: Micros
  /** Newest first, without gaps. */
  #replays: readonly Replay[] = []
  /** The replay around a chosen request that the others do not have. */
  #lookup: Replay | undefined
  #seeks = 0

  constructor(history: History, yieldToTasks: () => Promise<void>) {
    this.#history = history
    this.#yieldToTasks = yieldToTasks
    this.#live = new PacketCapture(history.local.kernel)
    this.#commandsSince = this.#allSince = history.now
  }

  /** Starts again after a seek has replaced the world. */
  reset(): void {
    const { capturesAll } = this.#live
    this.#live = new PacketCapture(this.#history.local.kernel)
    this.#live.capturesAll = capturesAll
    this.#commandsSince = this.#allSince = this.#history.now
    this.#forgetReplays()
    this.#seeks++
  }

  get status(): RequestsStatus {
    // Only this worker's hosts could be observed.
    if (this.#history.local.kernel.setup.owns) return { type: "split" }
    const notable = this.latest
    const latest = notable && summaryOf(notable)
    const lastAnswered = this.#live.api.requests.at(-1)?.entry.event
    const version = [
      this.#seeks,
      this.#live.version,
      lastAnswered,
      latest?.id,
      this.#isOutdated(this.#replays[0]),
    ].join()
    return { type: "available", version, latest }
  }

  /** The request that the learner's last command was about, since the last seek. */
  get latest(): SentRequest | undefined {
    return this.#notable(withoutFreshRepeats(this.#live.commands, this.#history.now))
  }

  /** The learner's requests to the API server since the last seek, oldest first, and the latest in the same sense. */
  get toApiServer(): { readonly all: readonly AuditedRequest[]; readonly latest: SentRequest | undefined } {
    return { all: this.#live.api.requests, latest: this.#notable([]) }
  }

  /** Answers from what has been captured so far. */
  list({ id, choice, search, close }: RequestsQuery, gatesOf?: (request: SentRequest) => Path): RequestsListed {
    // A search may end after the view has closed, so it must not turn the capture on again.
    if (!search) this.#captureAll(!close)
    const requests = this.#merged(this.#replays)
    const chosen = this.#choose(choice)
    return {
      type: "requests",
      id,
      requests: [...requests, ...this.#live.api.all].map(summaryOf).toSorted((a, b) => b.at - a.at),
      path:
        chosen &&
        (chosen instanceof CapturedRequest ? chosen.path : { ...summaryOf(chosen), connections: [], hops: [] }),
      ...(chosen && gatesOf && !close && { gates: gatesOf(chosen) }),
      canSearch: this.#needsRecent || (!chosen && this.#needsLookup(choice)),
      since: this.#replays.at(-1)?.from ?? this.#allSince,
    }
  }

  /** Replays the part of the past that a query asks for. Nothing is kept if a seek happens meanwhile. */
  async search({ choice, search }: RequestsQuery): Promise<void> {
    const [live, allSince] = [this.#live, this.#allSince]
    const isCurrent = (): boolean => this.#live === live && live.capturesAll && this.#allSince === allSince
    if (this.#needsRecent) {
      const recent = await this.#replay(this.#replays[0]?.from ?? this.#startOfRecent(), allSince, isCurrent)
      if (recent) this.#replays = [recent, ...this.#replays.slice(1)]
    }
    const oldest = this.#replays.at(-1)?.from ?? 0
    if (search === "earlier" && oldest > 0 && isCurrent()) {
      const earlier = await this.#replay(oldest - earlierSpan, oldest, isCurrent)
      if (earlier) this.#replays = [...this.#replays, earlier]
    }
    const { at } = choice
    if (at !== undefined && isCurrent() && !this.#choose(choice) && this.#needsLookup(choice))
      this.#lookup = await this.#replay(at - nearby, at + nearby, isCurrent)
  }

  #captureAll(on: boolean): void {
    if (on === this.#live.capturesAll) return
    this.#live.capturesAll = on
    this.#allSince = this.#history.now
    this.#forgetReplays()
  }

  get #needsRecent(): boolean {
    return this.#replays.length === 0 || this.#isOutdated(this.#replays[0])
  }

  #needsLookup({ at }: RequestChoice): boolean {
    const lookup = this.#lookup
    return at !== undefined && at <= this.#history.now && !(lookup && lookup.from <= at && at <= lookup.to)
  }

  /** Whether a replay ended during one of the learner's requests, which has gone on since. */
  #isOutdated(replay: Replay | undefined): boolean {
    return (
      replay !== undefined &&
      replay.until < replay.to + completionSpan &&
      this.#history.now > replay.until + millis(100) &&
      replay.requests.some(
        ({ origin, first, summary }) =>
          origin === "command" && first.at <= this.#commandsSince && summary.outcome === "pending",
      )
    )
  }

  #startOfRecent(): number {
    const history = this.#history
    const inputs = history.receivedInputs.filter(({ at }) => at <= this.#commandsSince).slice(-inputsSearched)
    const firstInput = inputs.find(({ at }) => at > this.#commandsSince - earlierSpan)?.at ?? Infinity
    const from = Math.max(0, Math.min(this.#allSince - recentSpan, firstInput - 1))
    // The time before a snapshot can take long to replay, so that is left to an explicit search.
    const isLong = history.startOfLongReplay(history.branch, from as Micros) !== undefined
    return isLong ? Math.max(this.#commandsSince + sampleInterval, this.#allSince - recentSpan) : from
  }

  async #replay(start: number, to: number, isCurrent: () => boolean): Promise<Replay | undefined> {
    const history = this.#history
    const from = Math.max(0, start - (start % sampleInterval)) as Micros
    const until = Math.min(history.now, to + completionSpan) as Micros
    if (from >= until) return { from: until, to: to as Micros, until, requests: [] }
    try {
      const world = await history.scratch(history.branch.id, from, this.#yieldToTasks)
      try {
        const capture = new PacketCapture(localOf(world).kernel)
        capture.capturesAll = true
        capture.until = to as Micros
        while (isCurrent() && (await world.advance(until, eventsPerYield))) await this.#yieldToTasks()
        return isCurrent() ? { from, to: to as Micros, until, requests: capture.requests } : undefined
      } finally {
        world.close()
      }
    } catch (error) {
      // After a seek, the branch that was being replayed may have been deleted.
      if (isCurrent()) throw error
      return undefined
    }
  }

  /** Newest first. A replay may have a request whole of which the live capture saw only the end. */
  #merged(replays: readonly Replay[]): readonly CapturedRequest[] {
    const all = [...replays.flatMap(({ requests }) => requests), ...this.#live.requests]
    const continuations = new Set(all.flatMap(({ connections }) => connections.slice(1).map(({ id }) => id)))
    return [...new Map(all.map((request) => [request.first.id, request])).values()]
      .filter(({ first }) => !continuations.has(first.id))
      .toSorted((a, b) => b.first.at - a.first.at)
  }

  #notable(commands: readonly CapturedRequest[]): SentRequest | undefined {
    const requests = inOrderOfTime(commands, this.#live.api.all)
    if (requests.length === 0) return undefined
    const typed = this.#history.receivedInputs
      .slice(-inputsSearched)
      .filter(({ body }) => body.type === "terminal/line")
    return notableAmong(
      requests,
      typed.map(({ at }) => at),
    )
  }

  #choose({ id, text = "", at, lostAt }: RequestChoice): SentRequest | undefined {
    const requests = this.#merged(this.#lookup ? [this.#lookup, ...this.#replays] : this.#replays)
    if (id !== undefined) return [...requests, ...this.#live.api.all].find((each) => summaryOf(each).id === id)
    if (lostAt !== undefined) {
      const lost = requests.filter(({ origin, summary }) => origin !== "probe" && summary.outcome === "failed")
      const mentions = ({ place, rules }: PathHop): boolean =>
        place.name === lostAt || rules.some((rule) => rule.split(/[\s":]/).some((word) => word.endsWith(`/${lostAt}`)))
      // A proxy's own error names no place, so any failure is taken, but only once the search has found no other.
      return lost.find(({ path }) => path.hops.some(mentions)) ?? (this.#needsRecent ? undefined : lost[0])
    }
    const matching = requests.filter(
      ({ origin, summary, names }) =>
        origin === "command" && [summary.title, ...names].some((each) => each.includes(text)),
    )
    if (at === undefined && text !== "") return matching[0]
    if (at === undefined) return followedAmong(inOrderOfTime(matching, this.#live.api.all), this.#notable(matching))
    const distance = ({ connections }: CapturedRequest): number =>
      Math.min(...connections.map((each) => Math.abs(each.at - at)))
    return matching.filter((each) => distance(each) <= nearby).toSorted((a, b) => distance(a) - distance(b))[0]
  }

  #forgetReplays(): void {
    this.#replays = []
    this.#lookup = undefined
  }
}
